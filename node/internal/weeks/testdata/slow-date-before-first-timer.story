# A node notices a slow date before it has a timer, so that its first disappearing message stays for its period.
ana start 0s
ana create g1 lamport
all wait 50ms
all wait 50ms
all wait 1s
all wait 50ms
all sleep 72h
ana start 0s
all wait 1s
all wait 1s
all wait 4s
ana say g1 m4
all wait 1s
all wait 3ms
all wait 3ms
all wait 1s
all sleep 72h
ana start 0s
all wait 4s
all wait 1s
ana say g1 m11
all wait 4s
ana link
all wait 1s
all wait 4s
all wait 1s
all wait 3ms
all sleep 30h
ana2 start -240h
ana2 say g1 m12
all wait 50ms
ana2 timer g1 24h
all wait 1s
all wait 3ms
all wait 3ms
all wait 1s
all wait 3ms
all wait 1s
ana2 say g1 m16
all wait 3ms
