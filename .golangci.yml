# What the linter asks of this code. `make lint` runs it.
# Import direction and purity are not here: internal/repocheck has them.
version: "2"

run:
  build-tags: [ci, e2e, dist]
  timeout: 1h # in `make check`, the linter yields the processor to the tests

issues:
  max-issues-per-linter: 0
  max-same-issues: 0
  uniq-by-line: false

linters:
  default: none
  enable:
    - asciicheck
    - bodyclose
    - durationcheck
    - errcheck
    - errorlint
    - exhaustive
    - gocritic
    - govet
    - ineffassign
    - makezero
    - misspell
    - nilerr
    - nolintlint
    - revive
    - rowserrcheck
    - sqlclosecheck
    - staticcheck
    - unconvert
    - unparam
    - unused
    - wastedassign
  settings:
    errcheck:
      exclude-functions:
        # A failed close of something read, or torn down, tells us nothing. What
        # was written is synced first, and Sync and Flush are always checked.
        - (io.Closer).Close
        - (net.Conn).Close
        - (net.Listener).Close
        - (*os.File).Close
        - (*database/sql.Rows).Close
    exhaustive:
      check: [switch]
      default-signifies-exhaustive: false
      # Only what reads a line of the history need know its kind; a test finds one that
      # people would not see.
      ignore-constants: '\.Line[A-Z]'
      # A widget minds the keys it has a use for.
      ignore-types: '^fyne\.io/fyne/v2\.KeyName$'
    gocritic:
      disabled-checks: [ifElseChain, singleCaseSwitch]
    govet:
      enable: [nilness, shadow, unusedwrite]
      settings:
        shadow:
          strict: false
    misspell:
      locale: ""
    nolintlint:
      require-explanation: true
      require-specific: true
    revive:
      rules:
        - name: blank-imports
        - name: context-as-argument
        - name: context-keys-type
        - name: dot-imports
        - name: error-naming
        - name: error-return
        - name: exported
          arguments: [disableStutteringCheck]
        - name: increment-decrement
        - name: package-comments
        - name: range
        - name: receiver-naming
        - name: unexported-return
        - name: unreachable-code
        - name: var-declaration
        - name: waitgroup-by-value
    staticcheck:
      # ST1000 and ST1020 to ST1022 are revive's package-comments and exported.
      # QF1001 and QF1008 are matters of taste: a condition as it is said aloud,
      # and an embedded field named where that tells whose the method is.
      checks: [all, -QF1001, -QF1008, -ST1000, -ST1020, -ST1021, -ST1022]
  exclusions:
    generated: strict
    warn-unused: false
    rules:
      # Fprint to a terminal, a buffer or a tabwriter: the writer's own Flush or
      # the exit status says what failed.
      - linters: [errcheck]
        text: "Error return value of `(fmt\\.Fprint(f|ln)?|.*\\.Close|os\\.Remove(All)?)` is not checked"
      # Tests assert what they need; a panic there is a failure like any other.
      - linters: [errcheck]
        path: _test\.go
        text: "not checked"
      - linters: [exhaustive, unparam, bodyclose]
        path: _test\.go
      # A test outside its package may speak as if it were inside.
      - linters: [revive]
        path: _test\.go
        text: "^dot-imports"
      # Its methods are those of api.Node; what they do there needs no second telling.
      - linters: [revive]
        path: ^api/apitest/
        text: "should have comment"
      # err := in an inner if is the house's own happy path at the left margin.
      - linters: [govet]
        text: 'shadow: declaration of "(err|ok)" shadows'

formatters:
  enable: [gofmt]
  settings:
    gofmt:
      simplify: true
