# Cai has left, and gets a snapshot whose final list no member will serve.
all network 30ms 0
ana start 0s
ana create g1 leader
ana title g1
ana file g1 m1
cai start 0s
ana invite g1 cai
all wait 3s
cai video g1 m2
cai reply m2 m3
all compare
cai crash
ana quit
all wait 3s
all sleep 30h
ana start 0s
ana say g1 m4
ana title g1
dee start 0s
ana invite g1 dee
all compare
dee read g1
all compare
dee quit
all wait 3s
all sleep 20m
cai start 0s
cai leave g1
dee start 0s
all wait 3s
all compare
all rest 1m
