# A device whose admission only the mailbox accepts gives up, and comes to rest.
ana start 0s
ana create g1 leader
bob start 0s
ana invite g1 bob
box start 0s
ana mailbox g1 stores
bob direct ana
ana say ana+bob m3
bob link
ana remove g1 bob
all wait 4s
all rest 1m0s
