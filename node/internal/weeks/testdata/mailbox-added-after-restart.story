# A mailbox can be added while a dial from before its restart is failing.
all network 30ms 0
ana start 0s
ana create g1 leader
dee start 0s
ana invite g1 dee
box start 0s
ana mailbox g1 stores
all wait 50ms
box crash
box start 0s
dee mailbox own settles
