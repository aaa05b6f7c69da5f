# A message from before a restore gets its tick.
all network 200ms 0
ana start 0s
ana create g1 leader
dee start 0s
ana invite g1 dee
all wait 4s
dee say g1 m1
all wait 50ms
all wait 1s
all wait 3ms
dee direct ana
dee say ana+dee m3
all wait 4s
dee say g1 m4
all wait 50ms
all wait 1s
dee say ana+dee m6
all wait 1s
all sleep 72h
ana start 0s
dee start 0s
dee say g1 m7
all wait 3ms
ana accept
all wait 50ms
ana backup
all sleep 30h
ana start 0s
ana say ana+dee m12
ana say ana+dee m13
all wait 3ms
ana link
all wait 3ms
ana restore
