package spelling

import "github.com/ebitengine/purego"

func loadLibrary() *api {
	for _, name := range []string{"libhunspell-1.7.so.0", "libhunspell-1.6.so.0"} {
		file, err := purego.Dlopen(name, purego.RTLD_NOW|purego.RTLD_LOCAL)
		if err != nil {
			continue
		}
		lib := &api{}
		for symbol, function := range map[string]any{
			"Hunspell_create":           &lib.create,
			"Hunspell_destroy":          &lib.destroy,
			"Hunspell_get_dic_encoding": &lib.encoding,
			"Hunspell_spell":            &lib.spell,
			"Hunspell_suggest":          &lib.suggest,
			"Hunspell_free_list":        &lib.freeList,
		} {
			address, err := purego.Dlsym(file, symbol)
			if err != nil {
				return nil
			}
			purego.RegisterFunc(function, address)
		}
		return lib
	}
	return nil
}
