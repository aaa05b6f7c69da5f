package election

// Scene is the former name of [Input].
//
// Deprecated: Use [Input].
type Scene = Input
