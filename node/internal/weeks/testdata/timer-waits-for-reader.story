# A disappearing message waits for a reader who is away for longer than its period.
ana start 0s
ana create g1 lamport
bob start 0s
ana invite g1 bob
all settle
ana timer g1 1h
bob quit
ana say g1 m1
all settle
all sleep 30h
ana start 0s
all settle
