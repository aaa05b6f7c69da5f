package rolltext

import (
	"bytes"
	"regexp"
	"strconv"
	"strings"

	"github.com/xuri/excelize/v2"

	"tertulia/chat"
)

// maxUnpacked limits the unpacked size of a workbook, in bytes.
const maxUnpacked = 16 << 20

var errUnreadableWorkbook = chat.Errorf(chat.CodeInvalid, "The workbook cannot be read.").
	WithHint("Save it as .xlsx or CSV without a password, or paste its cells.")

// textOfWorkbook returns the only sheet of a workbook that has content, with tabs between its cells.
func textOfWorkbook(raw []byte) (text string, err error) {
	defer func() {
		// A damaged file can make the library panic, because it uses numbers from the file as indexes.
		if recover() != nil {
			text = ""
			err = errUnreadableWorkbook
		}
	}()
	// With equal limits, the library keeps everything in memory, and writes no temporary file.
	options := excelize.Options{
		RawCellValue:      true,
		UnzipSizeLimit:    maxUnpacked,
		UnzipXMLSizeLimit: maxUnpacked,
	}
	book, err := excelize.OpenReader(bytes.NewReader(raw), options)
	if err != nil {
		return "", errUnreadableWorkbook.WithCause(err)
	}
	defer book.Close()
	var filledSheet string
	for _, sheet := range book.GetSheetList() {
		if visible, _ := book.GetSheetVisible(sheet); !visible {
			continue
		}
		content, err := textOfSheet(book, sheet)
		switch {
		case err != nil:
			return "", err
		case strings.TrimSpace(content) == "":
		case filledSheet != "":
			return "", chat.Errorf(chat.CodeInvalid,
				"It is not clear whether the roll is in the sheet %q or %q.", filledSheet, sheet).
				WithHint("Save the sheet with the voter roll as CSV, or paste its cells.")
		default:
			filledSheet = sheet
			text = content
		}
	}
	if len(book.GetSheetList()) == 0 {
		return "", errUnreadableWorkbook
	}
	return text, nil
}

// textOfSheet returns a line for each row of a sheet, with tabs between the cells.
func textOfSheet(book *excelize.File, sheet string) (string, error) {
	rows, err := book.Rows(sheet)
	if err != nil {
		return "", errUnreadableWorkbook.WithCause(err)
	}
	defer rows.Close()
	var text strings.Builder
	for number := 1; rows.Next(); number++ {
		cells, err := rows.Columns(excelize.Options{RawCellValue: true})
		isOverLimit := number > maxRows || text.Len() > MaxBytes
		switch {
		case err != nil:
			return "", errUnreadableWorkbook.WithCause(err)
		case len(cells) > maxColumns:
			return "", chat.Errorf(chat.CodeInvalid, "The table has more than %d columns.", maxColumns)
		case len(cells) > 0 && isOverLimit:
			return "", errTooLong
		case number > maxRows: // a formatted sheet can have a million empty rows
			continue
		}
		for i, cell := range cells {
			cells[i] = plainNumber(strings.Join(strings.Fields(cell), " "))
			if strings.ContainsAny(cell, `,;"`) {
				cells[i] = `"` + strings.ReplaceAll(cells[i], `"`, `""`) + `"`
			}
		}
		text.WriteString(strings.Join(cells, "\t") + "\n")
	}
	if err := rows.Error(); err != nil {
		return "", errUnreadableWorkbook.WithCause(err)
	}
	return strings.TrimRight(text.String(), "\n") + "\n", nil
}

var storedDecimal = regexp.MustCompile(`^\d+(\.\d+)?[eE]-\d+$|^\d+\.\d+$`)

// plainNumber rounds a stored number to the decimals of a weight, and writes it so that its point cannot be taken for
// a thousands separator. It returns any other cell unchanged.
func plainNumber(cell string) string {
	const (
		decimals  = 6 // of a weight
		groupSize = 3 // digits after a thousands separator
	)
	value, err := strconv.ParseFloat(cell, 64)
	if err != nil || !storedDecimal.MatchString(cell) {
		return cell
	}
	rounded := strconv.FormatFloat(value, 'f', decimals, 64)
	whole, fraction, _ := strings.Cut(rounded, ".")
	fraction = strings.TrimRight(fraction, "0")
	switch len(fraction) {
	case 0:
		return whole
	case groupSize:
		fraction += "0"
	}
	return whole + "." + fraction
}
