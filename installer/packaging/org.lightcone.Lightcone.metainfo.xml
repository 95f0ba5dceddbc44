<?xml version="1.0" encoding="UTF-8"?>
<component type="desktop-application">
  <id>org.lightcone.Lightcone</id>
  <name>Lightcone</name>
  <summary>Explore distributed protocols</summary>
  <summary xml:lang="zh_CN">探索分布式协议</summary>
  <metadata_license>CC0-1.0</metadata_license>
  <project_license>GPL-3.0-or-later</project_license>
  <description>
    <p>Click through a run of a distributed protocol: crash nodes and cut links while it runs, step the
      timeline back and forth, branch it, and see what every node knew at every moment. Every run
      replays exactly from its seed, and every click is a line of a scenario.</p>
    <p xml:lang="zh_CN">逐步观察分布式协议的运行：在运行中让节点崩溃、切断链路，在时间线上前后移动，从任意时刻分支，
      并查看每个节点在每一刻所知道的一切。</p>
    <ul>
      <li>Lessons that ask before they show</li>
      <li>The known mistakes of each protocol, one switch away, and the check that each breaks</li>
      <li>Real nodes over TCP, watched and disturbed from the same window</li>
      <li>Histories of clients judged for linearizability</li>
    </ul>
  </description>
  <url type="homepage">https://lightcone.example/</url>
  <launchable type="desktop-id">lightcone.desktop</launchable>
  <developer_name>The Lightcone authors</developer_name>
  <categories>
    <category>Education</category>
  </categories>
  <provides>
    <binary>lightcone</binary>
    <binary>lightcone-cli</binary>
    <binary>lightcone-node</binary>
    <mediatype>application/x-lightcone-trace</mediatype>
    <mediatype>text/x-lightcone-scenario</mediatype>
  </provides>
  <content_rating type="oars-1.1"/>
  <releases>
    <release version="0.9.0" date="2027-01-08"/>
    <release version="0.8.0" date="2027-01-04"/>
    <release version="0.7.0" date="2027-01-02"/>
    <release version="0.6.0" date="2027-01-01"/>
    <release version="0.5.0" date="2026-12-30"/>
    <release version="0.4.0" date="2026-12-29"/>
    <release version="0.3.0" date="2026-12-27"/>
    <release version="0.2" date="2026-12-26"/>
    <release version="0.1.0" date="2026-11-23"/>
  </releases>
</component>
