# A message that a restored device writes gets its tick on the linked device.
ana start 0s
ana create g1 leader
ana invite g1 bob
box start 0s
ana link
all wait 3ms
all wait 50ms
ana2 mailbox own stores
all wait 1s
all settle
all wait 3ms
all settle
all wait 1s
all wait 50ms
dee start 0s
ana invite g1 dee
all wait 4s
all settle
all settle
ana backup
all wait 50ms
dee say g1 m6
ana say g1 m7
ana2 direct dee
ana2 say ana+dee m8
ana2 say ana+dee m9
all settle
all sleep 30h
box start 0s
dee start 0s
ana restore
ana start 0s
all wait 1s
ana say ana+dee m10
ana say ana+dee m11
