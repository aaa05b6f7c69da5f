# A read receipt does not cover the messages that a recovery moves to its positions.
all network 200ms 0
ana start 0s
ana create g1 leader
bob start 0s
ana invite g1 bob
ana say g1 m1
bob cut
all wait 4s
all wait 1s
ana link
ana2 crash
bob backup
box start 0s
bob mailbox own settles
ana backup
all wait 3ms
ana delete m1
ana say g1 m2
all wait 50ms
ana say g1 m3
all wait 3ms
bob read g1
ana say g1 m4
ana say g1 m5
all settle
all sleep 72h
ana2 start 0s
ana2 block bob
box start 0s
ana2 mailbox own settles
all wait 4s
all wait 4s
ana2 backup
all wait 4s
all wait 50ms
ana start 0s
all wait 3ms
ana2 say g1 m6
ana say g1 m7
ana2 restore
ana2 start 0s
ana say g1 m8
all wait 50ms
ana2 block bob
bob start 0s
bob say g1 m9
bob say g1 m10
bob link
all wait 4s
all sleep 30h
box start -8760h
all settle
bob2 start 0s
bob restore
bob start 0s
bob2 say g1 m11
bob2 say g1 m12
ana restore
ana start 0s
all settle
all wait 50ms
bob say g1 m13
all wait 50ms
bob2 read g1
bob2 say g1 m14
ana say g1 m15
ana cut
all wait 4s
all wait 1s
bob crash
ana say g1 m16
ana2 start 0s
ana/phone say g1 m17
all wait 3ms
bob start 0s
bob2 create g2 lamport
all settle
all sleep 120h
all settle
bob2 start 0s
bob2 quit
all wait 1s
ana start 0s
box start 0s
ana mailbox g1 stores
ana read g1
ana mailbox own stores
ana mailbox g1 settles
ana2 start 0s
ana backup
ana2 backup
ana2 say g1 m18
all wait 3ms
all settle
