# A repeated removal that has no effect is not written again and again.
all network 2ms 0
all found lamport
ana meet dee
all sleep 2000h
ana meet cai
all sleep 2000h
ana meet bob
all sleep 2000h
bob find
all sleep 72h
dee meet bob
all sleep 72h
bob lose dee
all sleep 72h
dee find
all sleep 1h
ana replace off
all sleep 1h
cai meet bob
all sleep 2000h
dee replace off
all sleep 2000h
dee replace off
all sleep 72h
dee copy own
all sleep 72h
dee copy own
all sleep 2000h
ana carry
all sleep 72h
