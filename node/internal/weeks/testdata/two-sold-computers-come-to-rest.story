# Two sold computers each know only of their own removal.
all network 2ms 0
all found lamport
dee meet cai
all sleep 72h
bob replace on
all sleep 2000h
cai replace off
all sleep 72h
cai find
all sleep 72h
dee copy own
all sleep 72h
bob meet dee
all sleep 72h
bob find
all sleep 72h
dee meet cai
all sleep 2000h
dee meet ana
all sleep 1h
cai find
all sleep 72h
dee find
all sleep 1h
cai meet bob
all sleep 2000h
dee find
all sleep 72h
cai carry
all sleep 72h
