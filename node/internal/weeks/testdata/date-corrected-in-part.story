# A date that is corrected only in part does not count as time for which the computer was off.
ana start 0s
ana create g1 lamport
cai start 0s
ana invite g1 cai
ana timer g1 168h
cai say g1 m4
all sleep 30h
cai start -8760h
all sleep 20m
cai start -240h
