# A lost computer that is switched on reaches the followers only through another lost one. The earlier room must come to rest.
all network 30ms 0
all found lamport
dee carry
all sleep 2000h
dee meet ana
all sleep 1h
ana meet dee
all sleep 1h
ana lose cai
all sleep 72h
bob replace on
all sleep 72h
ana carry
all sleep 72h
bob lose dee
all sleep 72h
ana meet bob
all sleep 2000h
cai find
all sleep 72h
bob find
all sleep 2000h
ana meet cai
all sleep 2000h
cai find
all sleep 2000h
ana carry
all sleep 1h
bob meet dee
all sleep 72h
