//go:build linux && cgo && x11 && !nogui && !ci

package main

// The desktop build must also start with --headless on machines without a GL library. The GUI toolkit links
// against a single symbol of libGL, glXGetProcAddress, which looks up all the others. This file defines that
// symbol and loads the library on the first call, so --as-needed can drop libGL from the binary's
// dependencies. The toolkit already loads X11 at run time.

/*
#cgo LDFLAGS: -Wl,--as-needed -ldl

#include <dlfcn.h>
#include <stddef.h>

typedef void (*tertulia_proc)(void);

tertulia_proc glXGetProcAddress(const unsigned char *name);

// Called on the toolkit's one thread only. NULL makes the toolkit report that
// the function is missing.
tertulia_proc glXGetProcAddress(const unsigned char *name) {
	static tertulia_proc (*find)(const unsigned char *);
	if (find == NULL) {
		void *lib = dlopen("libGL.so.1", RTLD_NOW | RTLD_GLOBAL);
		if (lib == NULL) {
			return NULL;
		}
		find = (tertulia_proc (*)(const unsigned char *))dlsym(lib, "glXGetProcAddress");
		if (find == NULL) {
			return NULL;
		}
	}
	return find(name);
}
*/
import "C"
