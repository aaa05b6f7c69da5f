# A longer final list on the other side of a split gives a message no tick.
all network 200ms 0
ana start 0s
ana create g1 leader
bob start 0s
ana invite g1 bob
box start 0s
ana mailbox g1 settles
ana say g1 m1
ana quit
all wait 50ms
bob start 0s
bob poll g1 m2
bob create g2 lamport
bob say g2 m3
bob mailbox g2 settles
bob backup
bob direct ana
bob say ana+bob m4
all wait 1s
bob delete m4
all wait 3ms
bob link
all wait 4s
bob2 file ana+bob m5
bob2 say ana+bob m6
all wait 50ms
cai start 0s
bob invite g2 cai
all wait 50ms
all sleep 120h
ana start 0s
cai start 0s
box start 0s
ana mailbox g1 settles
all wait 3ms
bob restore
bob start 0s
all wait 4s
bob timer g2 0s
all wait 1s
cai say g2 m8
all wait 4s
bob delete m5
bob timer ana+bob 168h
bob2 start 0s
ana create g4 lamport
all wait 1s
bob2 mailbox g2 settles
bob2 say ana+bob m9
cai link
