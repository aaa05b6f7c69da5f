# A restored device fetches the Leave entry of its old instance, while its owner joins again on another device.
all network 200ms 0
ana start 0s
ana create g1 lamport
cai start 0s
ana invite g1 cai
dee start 0s
ana invite g1 dee
ana link
all wait 1s
dee link
all wait 3ms
all wait 3ms
all settle
dee read g1
all wait 4s
dee2 say g1 m6
all wait 3ms
dee2 poll g1 m10
all wait 50ms
dee2 start 0s
all wait 3ms
all sleep 3h
cai start 0s
dee start 0s
dee2 start 0s
dee2 backup
all wait 4s
dee leave g1
dee2 restore
dee2 start 0s
cai invite g1 dee
all settle
