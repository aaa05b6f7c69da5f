# Time off may not count on a device whose only peer had a date in the future.
ana start 0s
ana create g1 lamport
cai start 0s
ana invite g1 cai
ana timer g1 1h
dee start 0s
cai invite g1 dee
all sleep 3h
cai start +240h
ana start 0s
cai say g1 m10
all wait 50ms
all sleep 200h
