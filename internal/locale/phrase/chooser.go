package phrase

// ChoosePictureThere is translated in ../translations/chooser.LANGUAGE.json.
const ChoosePictureThere = "Choose it in the window that opens."
