# The mailbox has accepted the guest of a removed member, and must not answer his request with the new invite.
all network 200ms 0
ana start 0s
ana create g1 lamport
cai start 0s
ana invite g1 cai
box start 0s
ana mailbox g1 stores
all wait 4s
ana cut
bob start 0s
cai invite g1 bob
ana remove g1 cai
all wait 4s
