<?xml version="1.0" encoding="UTF-8"?>
<component type="desktop-application">
  <id>io.tertulia.Tertulia</id>
  <metadata_license>CC0-1.0</metadata_license>
  <project_license>MIT</project_license>
  <name>Tertulia</name>
  <summary>Group chat without a server</summary>
  <summary xml:lang="pt_BR">Conversa em grupo sem servidor</summary>
  <developer_name>The Tertulia authors</developer_name>
  <description>
    <p>
      Tertulia is a chat for groups of people that needs no server and no account. The conversations live on the
      computers of those who take part, and every one of them shows the same messages in the same order.
    </p>
    <p xml:lang="pt_BR">
      Tertulia é um bate-papo para grupos que não precisa de servidor nem de conta. As conversas vivem nos computadores
      de quem participa, e todos mostram as mesmas mensagens na mesma ordem.
    </p>
    <p>It shows what other chats hide:</p>
    <p xml:lang="pt_BR">Ela mostra o que outros escondem:</p>
    <ul>
      <li>where each message stands in the order, and whether that place is final</li>
      <li xml:lang="pt_BR">onde cada mensagem está na ordem, e se esse lugar é definitivo</li>
      <li>who has received it, and whom the conversation waits for</li>
      <li xml:lang="pt_BR">quem a recebeu, e por quem a conversa espera</li>
      <li>that all members agree about the order</li>
      <li xml:lang="pt_BR">que todos os membros concordam sobre a ordem</li>
    </ul>
  </description>
  <launchable type="desktop-id">io.tertulia.Tertulia.desktop</launchable>
  <content_rating type="oars-1.1">
    <content_attribute id="social-chat">intense</content_attribute>
  </content_rating>
  <categories>
    <category>Network</category>
    <category>Chat</category>
    <category>InstantMessaging</category>
  </categories>
  <provides>
    <binary>tertulia</binary>
    <mediatype>x-scheme-handler/tertulia</mediatype>
  </provides>
  <requires>
    <display_length compare="ge">460</display_length>
  </requires>
  <supports>
    <control>keyboard</control>
    <control>pointing</control>
  </supports>
  <releases>
    <release version="0.4.0" date="2027-01-01"/>
    <release version="0.3.0" date="2026-12-28"/>
    <release version="0.2.0" date="2026-12-25"/>
    <release version="0.1.0" date="2026-11-22" type="development"/>
  </releases>
</component>
