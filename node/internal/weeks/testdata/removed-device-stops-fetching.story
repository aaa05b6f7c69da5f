# A removed device stops fetching from another removed device, which serves it nothing.
ana start 0s
ana create g1 lamport
cai start 0s
ana invite g1 cai
bob start 0s
ana invite g1 bob
all rest 1m0s
dee start 0s
cai invite g1 dee
ana remove g1 cai
dee invite g1 cai
ana start 0s
cai start 0s
dee start 0s
ana remove g1 dee
all rest 1m0s
