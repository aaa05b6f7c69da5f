# A removed linked device returns although another removal has revoked the invite by which its owner returned.
ana start 0s
ana create g1 leader
dee start 0s
ana invite g1 dee
ana link
bob start 0s
dee invite g1 bob
cai start 0s
bob invite g1 cai
ana start +8760h
cai start +240h
cai link
ana start 0s
ana remove g1 cai
ana invite g1 cai
ana remove g1 bob
