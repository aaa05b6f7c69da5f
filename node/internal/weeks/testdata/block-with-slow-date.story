# A block that was made on this device with a slow date collapses no direct message, also after another device is linked.
ana start 0s
ana create g1 lamport
cai start 0s
ana invite g1 cai
cai direct ana
cai say ana+cai m4
all settle
all sleep 72h
ana start -240h
ana block cai
ana link
all settle
