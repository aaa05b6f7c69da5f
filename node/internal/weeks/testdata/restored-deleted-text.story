# A restore leaves no trace of a text that was deleted after the backup.
ana start 0s
ana create g1 leader
dee start 0s
ana invite g1 dee
all wait 50ms
all wait 1s
all wait 50ms
ana link
all wait 3ms
ana2 say g1 m1
all wait 1s
all wait 50ms
all wait 4s
ana2 delete m2
all wait 50ms
ana2 say g1 m3
all wait 3ms
all wait 50ms
bob start 0s
ana2 invite g1 bob
all wait 1s
all settle
all sleep 72h
ana start 0s
bob start -3h
all settle
ana say g1 m6
all wait 4s
all wait 1s
all wait 4s
ana2 start 0s
bob say g1 m9
dee start 0s
ana2 say ana+bob m10
all wait 3ms
dee/phone say g1 m11
all wait 1s
bob cut
ana2 create g3 lamport
ana2 delete m11
all wait 1s
all wait 3ms
all wait 3ms
all settle
all sleep 3h
all settle
bob start 0s
bob say ana+bob m12
all wait 4s
bob invite g1 cai
all wait 1s
bob say g1 m16
all wait 50ms
bob backup
all wait 4s
all wait 50ms
all sleep 200h
ana start 0s
ana2 start 0s
bob start -8760h
all settle
bob restore
bob start 0s
all wait 50ms
bob say ana+bob m20
