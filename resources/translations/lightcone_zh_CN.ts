<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="zh_CN" sourcelanguage="en">
<context>
    <name>Family</name>
    <message>
        <source>Real systems</source>
        <translation>真实系统</translation>
    </message>
    <message>
        <source>Consensus</source>
        <translation>共识</translation>
    </message>
    <message>
        <source>Transactions</source>
        <translation>事务</translation>
    </message>
    <message>
        <source>Storage</source>
        <translation>存储</translation>
    </message>
    <message>
        <source>Across the protocols</source>
        <translation>跨协议</translation>
    </message>
    <message>
        <source>Traffic</source>
        <translation>流量</translation>
    </message>
</context>
<context>
    <name>QMessageBox</name>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
</context>
<context>
    <name>QPlatformTheme</name>
    <message>
        <source>OK</source>
        <translation>确定</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>&amp;Yes</source>
        <translation>是(&amp;Y)</translation>
    </message>
    <message>
        <source>&amp;No</source>
        <translation>否(&amp;N)</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>保存</translation>
    </message>
    <message>
        <source>Discard</source>
        <translation>放弃</translation>
    </message>
</context>
<context>
    <name>lightcone::panels::charts::Charts</name>
    <message>
        <source>More of the charts</source>
        <translation>图表的更多操作</translation>
    </message>
    <message>
        <source>Charts</source>
        <translation>图表</translation>
    </message>
    <message>
        <source>Chooses which charts are shown</source>
        <translation>选择显示哪些图表</translation>
    </message>
    <message>
        <source>Timeline&apos;s range</source>
        <translation>随时间线</translation>
    </message>
    <message>
        <source>Shows the timeline&apos;s range instead of the whole run (T)</source>
        <translation>显示时间线所显示的那段时间，而不是整个运行 (T)</translation>
    </message>
    <message>
        <source>Export…</source>
        <translation>导出…</translation>
    </message>
    <message>
        <source>The charts are not measured yet: show them, and try again.</source>
        <translation>图表尚未测量：请先显示图表，然后重试。</translation>
    </message>
    <message>
        <source>Log</source>
        <translation>对数</translation>
    </message>
    <message>
        <source>Uses a logarithmic scale (L)</source>
        <translation>使用对数刻度 (L)</translation>
    </message>
    <message>
        <source>Saves all charts as a picture, or their numbers as a table</source>
        <translation>把所有图表存为图片，或把它们的数值存为表格</translation>
    </message>
    <message>
        <source>In the nodes&apos; states</source>
        <translation>节点状态中</translation>
    </message>
    <message>
        <source>The protocol&apos;s suggestions</source>
        <translation>按协议的建议</translation>
    </message>
    <message>
        <source>measuring, %1 %</source>
        <translation>正在测量，%1 %</translation>
    </message>
</context>
<context>
    <name>lightcone::panels::charts::MeasureWords</name>
    <message>
        <source>%1 B</source>
        <translation>%1 B</translation>
    </message>
    <message>
        <source>%1 kB</source>
        <translation>%1 kB</translation>
    </message>
    <message>
        <source>%1 MB</source>
        <translation>%1 MB</translation>
    </message>
</context>
<context>
    <name>lightcone::panels::charts::Panel</name>
    <message>
        <source>Save, copy or close this chart</source>
        <translation>保存、复制或关闭此图表</translation>
    </message>
    <message>
        <source>log</source>
        <translation>对数</translation>
    </message>
    <message>
        <source>%1, log</source>
        <translation>%1，对数</translation>
    </message>
    <message>
        <source>Export…</source>
        <translation>导出…</translation>
    </message>
    <message>
        <source>Copy the numbers</source>
        <translation>复制数值</translation>
    </message>
    <message>
        <source>The numbers are on the clipboard.</source>
        <translation>数值已在剪贴板上。</translation>
    </message>
    <message>
        <source>Close this chart</source>
        <translation>关闭此图表</translation>
    </message>
</context>
<context>
    <name>lightcone::panels::charts::PlotModel</name>
    <message>
        <source> (left)</source>
        <translation>（左）</translation>
    </message>
    <message>
        <source> (right)</source>
        <translation>（右）</translation>
    </message>
    <message>
        <source>time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>latency up to</source>
        <translation>延迟不超过</translation>
    </message>
    <message>
        <source>of all</source>
        <translation>占全部</translation>
    </message>
    <message>
        <source>node</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>messages and requests</source>
        <translation>消息与请求</translation>
    </message>
    <message>
        <source>answered</source>
        <translation>已答复</translation>
    </message>
    <message>
        <source>steps</source>
        <translation>步骤</translation>
    </message>
</context>
<context>
    <name>lightcone::panels::charts::PlotView</name>
    <message>
        <source>No request was answered here.</source>
        <translation>这段时间内没有请求得到回答。</translation>
    </message>
    <message>
        <source>Nothing to show here.</source>
        <translation>这里没有可显示的内容。</translation>
    </message>
    <message>
        <source>A logarithmic scale cannot show zero.</source>
        <translation>没有大于零的值，而刻度是对数的。</translation>
    </message>
    <message>
        <source>latency</source>
        <translation>延迟</translation>
    </message>
    <message>
        <source> left</source>
        <translation> 左</translation>
    </message>
    <message>
        <source> right</source>
        <translation> 右</translation>
    </message>
</context>
<context>
    <name>lightcone::panels::charts::TopicWords</name>
    <message>
        <source>succeeded</source>
        <translation>成功</translation>
    </message>
    <message>
        <source>Latency by percentile</source>
        <translation>各百分位的延迟</translation>
    </message>
    <message>
        <source>Share per node</source>
        <translation>每个节点的份额</translation>
    </message>
    <message>
        <source>%1: how many</source>
        <translation>%1：数量</translation>
    </message>
    <message>
        <source>%1: how far behind</source>
        <translation>%1：落后多少</translation>
    </message>
    <message>
        <source>Request latency</source>
        <translation>请求延迟</translation>
    </message>
    <message>
        <source>Throughput and errors</source>
        <translation>吞吐量与错误</translation>
    </message>
    <message>
        <source>Requests under way</source>
        <translation>进行中的请求</translation>
    </message>
    <message>
        <source>Messages by type</source>
        <translation>各类型的消息</translation>
    </message>
    <message>
        <source>Bytes by type</source>
        <translation>各类型的字节</translation>
    </message>
    <message>
        <source>Work per node</source>
        <translation>每个节点的工作量</translation>
    </message>
    <message>
        <source>Load per node</source>
        <translation>每个节点的负载</translation>
    </message>
    <message>
        <source>Forced writes per node</source>
        <translation>每个节点的强制写入</translation>
    </message>
    <message>
        <source>The share of answered requests that took at most this long</source>
        <translation>有多少得到答复的请求用时不超过该值</translation>
    </message>
    <message>
        <source>Each node&apos;s share of messages and requests</source>
        <translation>每个节点在消息与请求中所占的份额</translation>
    </message>
    <message>
        <source>How far each node is behind the most advanced one</source>
        <translation>每个节点落后于最前者多少</translation>
    </message>
    <message>
        <source>According to each node&apos;s state</source>
        <translation>依据各节点的状态</translation>
    </message>
    <message>
        <source>The time from a request to its answer, shown at the time of the answer</source>
        <translation>从发出请求到得到答复的时间，按答复的时刻排列</translation>
    </message>
    <message>
        <source>How clients&apos; requests ended</source>
        <translation>客户端的请求如何结束</translation>
    </message>
    <message>
        <source>Requests without an answer yet, and those that wait for a free client</source>
        <translation>尚无答复的请求，以及等待空闲客户端的请求</translation>
    </message>
    <message>
        <source>Sent between nodes and clients</source>
        <translation>在节点与客户端之间发送</translation>
    </message>
    <message>
        <source>As the wire encodes them, without frames</source>
        <translation>按线路编码，不含帧</translation>
    </message>
    <message>
        <source>How often each node&apos;s state machine ran</source>
        <translation>每个节点的状态机运行了多少次</translation>
    </message>
    <message>
        <source>Messages and requests that each node took</source>
        <translation>每个节点接收的消息与请求</translation>
    </message>
    <message>
        <source>Writes that a node&apos;s messages had to wait for</source>
        <translation>节点发送之前必须等待的写入</translation>
    </message>
    <message>
        <source>most</source>
        <translation>最长</translation>
    </message>
    <message>
        <source>done</source>
        <translation>完成</translation>
    </message>
    <message>
        <source>refused</source>
        <translation>被拒绝</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>in line</source>
        <translation>排队</translation>
    </message>
    <message>
        <source>under way</source>
        <translation>进行中</translation>
    </message>
    <message>
        <source>others</source>
        <translation>其他</translation>
    </message>
    <message>
        <source>bytes per second</source>
        <translation>字节每秒</translation>
    </message>
    <message>
        <source>kB per second</source>
        <translation>kB 每秒</translation>
    </message>
    <message>
        <source>MB per second</source>
        <translation>MB 每秒</translation>
    </message>
    <message>
        <source>per second</source>
        <translation>每秒</translation>
    </message>
    <message>
        <source>%1 B/s</source>
        <translation>%1 B/s</translation>
    </message>
    <message>
        <source>%1 kB/s</source>
        <translation>%1 kB/s</translation>
    </message>
    <message>
        <source>%1 MB/s</source>
        <translation>%1 MB/s</translation>
    </message>
    <message>
        <source>%1 /s</source>
        <translation>%1 /秒</translation>
    </message>
    <message>
        <source>Each node&apos;s share, according to the other nodes&apos; states</source>
        <translation>每个节点的份额，依据其他节点的状态</translation>
    </message>
</context>
<context>
    <name>lightcone::dialogs::connect::ConnectDialog</name>
    <message>
        <source>Connect to nodes</source>
        <translation>连接到节点</translation>
    </message>
    <message>
        <source>Cluster &amp;file</source>
        <translation>集群文件(&amp;F)</translation>
    </message>
    <message>
        <source>Clusters (*.toml);;All files (*)</source>
        <translation>集群文件 (*.toml);;所有文件 (*)</translation>
    </message>
    <message>
        <source>operator/cluster.toml, as lightcone-node init writes it</source>
        <translation>operator/cluster.toml，由 lightcone-node init 写出</translation>
    </message>
    <message>
        <source>or, without such a file, the address of one node&apos;s control port:</source>
        <translation>或者，在没有这样的文件时，填写某个节点控制端口的地址：</translation>
    </message>
    <message>
        <source>&amp;Addresses</source>
        <translation>地址(&amp;A)</translation>
    </message>
    <message>
        <source>A&amp;uthority</source>
        <translation>证书颁发机构(&amp;U)</translation>
    </message>
    <message>
        <source>&amp;Certificate</source>
        <translation>证书(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Key</source>
        <translation>密钥(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Token</source>
        <translation>令牌(&amp;T)</translation>
    </message>
    <message>
        <source>only on this machine and without certificates; it is not remembered</source>
        <translation>仅限本机且没有证书时使用；不会被记住</translation>
    </message>
    <message>
        <source>Start with the oldest events that the nodes &amp;remember</source>
        <translation>从节点所记得的最早处开始(&amp;R)</translation>
    </message>
    <message>
        <source>Co&amp;nnect</source>
        <translation>连接(&amp;N)</translation>
    </message>
    <message>
        <source>Choose a cluster file, or enter the address of a node&apos;s control port.</source>
        <translation>请选择集群文件，或填写某个节点控制端口的地址。</translation>
    </message>
    <message>
        <source>An authority, a certificate and its key are needed together.</source>
        <translation>颁发机构、证书及其密钥须同时给出。</translation>
    </message>
    <message>
        <source>What the nodes run</source>
        <translation>节点运行的内容</translation>
    </message>
    <message>
        <source>Lightcone&apos;s own nodes</source>
        <translation>Lightcone 自己的节点</translation>
    </message>
</context>
<context>
    <name>lightcone::dialogs::connect::FormFields</name>
    <message>
        <source>…</source>
        <translation>…</translation>
    </message>
    <message>
        <source>Choose a file</source>
        <translation>选择文件</translation>
    </message>
    <message>
        <source>Certificates and keys (*.pem *.crt *.key);;All files (*)</source>
        <translation>证书和密钥 (*.pem *.crt *.key);;所有文件 (*)</translation>
    </message>
    <message>
        <source>There is no file %1.</source>
        <translation>没有文件 %1。</translation>
    </message>
</context>
<context>
    <name>lightcone::dialogs::connect::SystemForm</name>
    <message>
        <source>&amp;More settings</source>
        <translation>更多设置(&amp;M)</translation>
    </message>
    <message>
        <source>This starts %1.</source>
        <translation>将启动 %1。</translation>
    </message>
    <message>
        <source>%1 is not installed. On Debian or Ubuntu: sudo apt install %2</source>
        <translation>%1 尚未安装。在 Debian 或 Ubuntu 上请运行：sudo apt install %2</translation>
    </message>
</context>
<context>
    <name>lightcone::dialogs::connect::WatchForm</name>
    <message>
        <source>Lightcone only reads the members&apos; status, twice a second. It writes nothing, causes no fault, and sees neither their messages nor your data.</source>
        <translation>Lightcone 只读取成员的状态，每秒两次。它不写入任何内容，不制造故障，也看不到成员之间的消息和你的数据。</translation>
    </message>
    <message>
        <source>&amp;Addresses</source>
        <translation>地址(&amp;A)</translation>
    </message>
    <message>
        <source>Us&amp;er</source>
        <translation>用户(&amp;E)</translation>
    </message>
    <message>
        <source>&amp;Password</source>
        <translation>密码(&amp;P)</translation>
    </message>
    <message>
        <source>it is not remembered</source>
        <translation>不会被记住</translation>
    </message>
    <message>
        <source>A&amp;uthority</source>
        <translation>证书颁发机构(&amp;U)</translation>
    </message>
    <message>
        <source>for TLS; without one, those of this machine</source>
        <translation>用于 TLS；不填则使用本机信任的颁发机构</translation>
    </message>
    <message>
        <source>&amp;Certificate</source>
        <translation>证书(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Key</source>
        <translation>密钥(&amp;K)</translation>
    </message>
    <message>
        <source>Se&amp;rver name</source>
        <translation>服务器名称(&amp;R)</translation>
    </message>
    <message>
        <source>only if the certificates do not name the hosts</source>
        <translation>仅当证书中没有这些主机名时填写</translation>
    </message>
    <message>
        <source>Also ask the &amp;members that they name, with the same password</source>
        <translation>也用相同的密码查询它们列出的成员(&amp;M)</translation>
    </message>
    <message>
        <source>Filled in from %1.</source>
        <translation>已根据 %1 填写。</translation>
    </message>
    <message>
        <source>Enter the address at which clients reach one member, or several.</source>
        <translation>请填写一个或多个成员的客户端地址。</translation>
    </message>
    <message>
        <source>A certificate and its key are needed together.</source>
        <translation>证书及其密钥须同时给出。</translation>
    </message>
</context>
<context>
    <name>lightcone::common::run::SystemWords</name>
    <message>
        <source>A cut loses messages: they never arrive.</source>
        <translation>切断会丢失消息：它们不会再到达。</translation>
    </message>
    <message>
        <source>A cut holds bytes back: they arrive when it heals, unless a node has closed the connection.</source>
        <translation>切断会扣住字节：链路恢复后它们才到达，除非节点已关闭连接。</translation>
    </message>
</context>
<context>
    <name>lightcone::dialogs::connect::NodeModel</name>
    <message>
        <source>connecting</source>
        <translation>正在连接</translation>
    </message>
    <message>
        <source>connected</source>
        <translation>已连接</translation>
    </message>
    <message>
        <source>silent</source>
        <translation>无声</translation>
    </message>
    <message>
        <source>not reached</source>
        <translation>无法到达</translation>
    </message>
    <message>
        <source>not running</source>
        <translation>未运行</translation>
    </message>
    <message>
        <source>refused</source>
        <translation>被拒绝</translation>
    </message>
    <message>
        <source>Faults can be injected.</source>
        <translation>可以对它施加故障。</translation>
    </message>
    <message>
        <source>No faults: %1</source>
        <translation>不可施加故障：%1</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Connection</source>
        <translation>连接</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>地址</translation>
    </message>
    <message>
        <source>Clock ahead</source>
        <translation>时钟超前</translation>
    </message>
    <message>
        <source>just now</source>
        <translation>刚刚</translation>
    </message>
    <message>
        <source>%1 ago</source>
        <translation>%1 前</translation>
    </message>
    <message>
        <source>Polled</source>
        <translation>轮询于</translation>
    </message>
</context>
<context>
    <name>lightcone::dialogs::connect::Nodes</name>
    <message>
        <source>No real nodes are connected. Use the File menu to connect to some or to start a cluster.</source>
        <translation>没有观察任何真实节点：可在“文件”菜单中连接到节点，或在本机启动一个集群。</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>All bytes on the links were understood.</source>
        <translation>链路上的字节已全部解析。</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
</context>
<context>
    <name>lightcone::dialogs::connect::ProgramLog</name>
    <message>
        <source>Whose log is shown</source>
        <translation>显示谁的日志</translation>
    </message>
    <message>
        <source>Only lines with this text</source>
        <translation>只显示含有这段文字的行</translation>
    </message>
    <message>
        <source>The program&apos;s own log</source>
        <translation>程序自己的日志</translation>
    </message>
    <message>
        <source>No lines.</source>
        <translation>没有日志行。</translation>
    </message>
    <message>
        <source>Log of %1</source>
        <translation>%1 的日志</translation>
    </message>
</context>
<context>
    <name>lightcone::dialogs::connect::StartDialog</name>
    <message>
        <source>Start a real cluster here</source>
        <translation>在本机启动真实集群</translation>
    </message>
    <message>
        <source>Real processes on this machine, with real sockets and disks. They end when another run is opened or the window closes; their data stays.</source>
        <translation>本机上的真实进程，使用真实的套接字和磁盘。打开另一个运行或关闭窗口时它们会结束；它们的数据会保留。</translation>
    </message>
    <message>
        <source>&amp;Nodes</source>
        <translation>节点数(&amp;N)</translation>
    </message>
    <message>
        <source>…</source>
        <translation>…</translation>
    </message>
    <message>
        <source>Choose a directory</source>
        <translation>选择目录</translation>
    </message>
    <message>
        <source>&amp;Data directory</source>
        <translation>数据目录(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Start</source>
        <translation>启动(&amp;S)</translation>
    </message>
    <message>
        <source>The cluster in this directory is restarted with its data.</source>
        <translation>将重新启动那里已有的集群，并沿用其数据。</translation>
    </message>
    <message>
        <source>This directory contains other files: choose an empty or a new one.</source>
        <translation>此目录里有别的内容：请选择一个空目录，或一个尚不存在的目录。</translation>
    </message>
    <message>
        <source>Choose a directory.</source>
        <translation>请选择一个目录。</translation>
    </message>
    <message>
        <source>Certificates and data of the nodes will be there.</source>
        <translation>节点的证书和数据将放在那里。</translation>
    </message>
    <message>
        <source>What the nodes run</source>
        <translation>节点运行的内容</translation>
    </message>
    <message>
        <source>%1, the real program</source>
        <translation>%1（真实程序）</translation>
    </message>
    <message>
        <source>%1, not installed</source>
        <translation>%1（未安装）</translation>
    </message>
    <message>
        <source>The unchanged programs on this machine, with a proxy on each link. They end when another run is opened or the window closes, and their data is removed.</source>
        <translation>在本机运行未经修改的程序，每条链路上都有代理。打开另一次运行或关闭窗口时，它们随之结束，数据也会删除。</translation>
    </message>
</context>
<context>
    <name>lightcone::panels::events::EventList</name>
    <message>
        <source>Events</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>Nothing has happened yet.</source>
        <translation>还没有发生任何事。</translation>
    </message>
    <message>
        <source>Searching…</source>
        <translation>正在搜索…</translation>
    </message>
    <message>
        <source>No event matches the filter.</source>
        <translation>没有符合筛选条件的事件。</translation>
    </message>
    <message>
        <source>Event %1 at %2: %3</source>
        <translation>事件 %1，时间 %2：%3</translation>
    </message>
</context>
<context>
    <name>lightcone::panels::events::EventModel</name>
    <message>
        <source>Event</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Kind</source>
        <translation>类型</translation>
    </message>
    <message>
        <source>Peer</source>
        <translation>对端</translation>
    </message>
    <message>
        <source>Content</source>
        <translation>内容</translation>
    </message>
    <message>
        <source>Cause</source>
        <translation>原因</translation>
    </message>
</context>
<context>
    <name>lightcone::panels::events::Events</name>
    <message>
        <source>Go to its guessed cause</source>
        <translation>跳到推测的原因</translation>
    </message>
    <message>
        <source>%1 events</source>
        <translation>%1 个事件</translation>
    </message>
    <message>
        <source>%1 of %2 events</source>
        <translation>%2 个事件中的 %1 个</translation>
    </message>
    <message>
        <source>Apply as filter</source>
        <translation>用作筛选条件</translation>
    </message>
    <message>
        <source>Apply as filter: not this</source>
        <translation>用作筛选条件：排除它</translation>
    </message>
    <message>
        <source>… and this</source>
        <translation>……并且它</translation>
    </message>
    <message>
        <source>… or this</source>
        <translation>……或者它</translation>
    </message>
    <message>
        <source>… and not this</source>
        <translation>……并且不是它</translation>
    </message>
    <message>
        <source>Show all events</source>
        <translation>显示所有事件</translation>
    </message>
    <message>
        <source>Copy the cell</source>
        <translation>复制单元格</translation>
    </message>
    <message>
        <source>Copy the line</source>
        <translation>复制整行</translation>
    </message>
    <message>
        <source>Go to its cause</source>
        <translation>转到它的原因</translation>
    </message>
</context>
<context>
    <name>lightcone::dialogs::exports::ExportDialog</name>
    <message>
        <source>With the solutions of tasks</source>
        <translation>包含任务的解法</translation>
    </message>
    <message>
        <source>Export</source>
        <translation>导出</translation>
    </message>
    <message>
        <source>What</source>
        <translation>内容</translation>
    </message>
    <message>
        <source>The whole run</source>
        <translation>整个运行过程</translation>
    </message>
    <message>
        <source>What the timeline shows</source>
        <translation>时间线上显示的部分</translation>
    </message>
    <message>
        <source>The selection</source>
        <translation>当前选择</translation>
    </message>
    <message>
        <source>Around the cursor</source>
        <translation>光标附近</translation>
    </message>
    <message>
        <source>Range</source>
        <translation>范围</translation>
    </message>
    <message>
        <source>all events, or such as kind == drop</source>
        <translation>所有事件，或例如 kind == drop</translation>
    </message>
    <message>
        <source>Filter</source>
        <translation>筛选</translation>
    </message>
    <message>
        <source>Choose…</source>
        <translation>选择…</translation>
    </message>
    <message>
        <source>File</source>
        <translation>文件</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Choose a file first.</source>
        <translation>请先选择文件。</translation>
    </message>
    <message>
        <source>Filter, column %1: %2</source>
        <translation>筛选条件第 %1 列：%2</translation>
    </message>
    <message>
        <source>Cancelled; nothing was written.</source>
        <translation>已取消，没有写入任何内容。</translation>
    </message>
    <message>
        <source>%1 exists. Replace it?</source>
        <translation>%1 已存在。要替换吗？</translation>
    </message>
    <message>
        <source>There is no event in this range.</source>
        <translation>此范围内没有事件。</translation>
    </message>
    <message>
        <source>Format</source>
        <translation>格式</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>复制</translation>
    </message>
    <message>
        <source>FOR A TICKET</source>
        <translation>用于工单</translation>
    </message>
    <message>
        <source>PICTURES</source>
        <translation>图片</translation>
    </message>
    <message>
        <source>FOR TEACHING</source>
        <translation>用于教学</translation>
    </message>
    <message>
        <source>FOR OTHER PROGRAMS</source>
        <translation>用于其他程序</translation>
    </message>
</context>
<context>
    <name>lightcone::dialogs::exports::Offers</name>
    <message>
        <source>Written, but a line of the lesson fails: %1</source>
        <translation>已写入，但本课有一行失败：%1</translation>
    </message>
    <message>
        <source>Written, but it has %1 characters, and %2 draws at most %3 by default. A shorter range or a filter writes less.</source>
        <translation>已写入，但共有 %1 个字符，而 %2 默认最多绘制 %3 个。缩小范围或使用筛选可以减少内容。</translation>
    </message>
    <message>
        <source>Nodes and board</source>
        <translation>节点和看板</translation>
    </message>
    <message>
        <source>One slide</source>
        <translation>单张幻灯片</translation>
    </message>
    <message>
        <source>Written as a film, because a browser cannot run this protocol.</source>
        <translation>已写成影片，因为浏览器无法运行这个协议。</translation>
    </message>
    <message>
        <source>As the window draws it.</source>
        <translation>与窗口中所画的一样。</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>Each event, for scripts (json), spreadsheets (csv), Perfetto (chrome), ShiViz or Mermaid.</source>
        <translation>每个事件，供脚本（json）、电子表格（csv）、Perfetto（chrome）、ShiViz 或 Mermaid 使用。</translation>
    </message>
    <message>
        <source>Recorded run (.lightcone)</source>
        <translation>运行记录（.lightcone）</translation>
    </message>
    <message>
        <source>All events and states of this branch. Others open it in Lightcone.</source>
        <translation>此分支的全部事件和状态。别人可以在 Lightcone 中打开它。</translation>
    </message>
    <message>
        <source>Nodes: %1 · Events: %2</source>
        <translation>节点：%1 · 事件：%2</translation>
    </message>
    <message>
        <source>As the window draws it, or its numbers.</source>
        <translation>与窗口中所画的一样，或者是它的数据。</translation>
    </message>
    <message>
        <source>Report</source>
        <translation>报告</translation>
    </message>
    <message>
        <source>One page with these episodes, the nodes, the checks, the version and the scenario.</source>
        <translation>一个网页，包含这几段经过、节点、检查、版本和场景。</translation>
    </message>
    <message>
        <source>Playable page</source>
        <translation>可操作的网页</translation>
    </message>
    <message>
        <source>One file with pictures like these, in which people act in their browser.</source>
        <translation>单个文件，含有这样的画面，可以在浏览器中动手操作。</translation>
    </message>
    <message>
        <source>Web page</source>
        <translation>网页</translation>
    </message>
    <message>
        <source>One file that plays pictures like these in a browser.</source>
        <translation>单个文件，在浏览器中播放这样的画面。</translation>
    </message>
    <message>
        <source>Slides</source>
        <translation>幻灯片</translation>
    </message>
    <message>
        <source>They follow the steps of a lesson, or the episodes of any other run.</source>
        <translation>课程按步骤分页，其他运行按各段经过分页。</translation>
    </message>
    <message>
        <source>As they are at the cursor.</source>
        <translation>它们在光标处的样子。</translation>
    </message>
    <message>
        <source>The nodes, their board and the messages before the cursor, in 16:9.</source>
        <translation>节点、看板以及光标之前的消息，比例为 16:9。</translation>
    </message>
    <message>
        <source>Written, but Mermaid may refuse a diagram of this length. A shorter range writes less.</source>
        <translation>已写入，但 Mermaid 可能拒绝这么长的图。缩小范围可以少写一些。</translation>
    </message>
    <message>
        <source>The selected request</source>
        <translation>选中的请求</translation>
    </message>
    <message>
        <source>The selected incident</source>
        <translation>选中的事故</translation>
    </message>
    <message>
        <source>The selected episode</source>
        <translation>选中的这段经过</translation>
    </message>
    <message>
        <source>Its story and its messages, with long waits shortened and repeats folded.</source>
        <translation>它的经过和消息；长时间的等待已缩短，重复的消息已折叠。</translation>
    </message>
    <message>
        <source>All episodes</source>
        <translation>全部经过</translation>
    </message>
    <message>
        <source>A figure for each. For only one, select an episode or a request before you export.</source>
        <translation>每段经过一张图。如果只要一张，请在导出之前选中一段经过或一个请求。</translation>
    </message>
    <message>
        <source>There is too little memory for this export.</source>
        <translation>内存不足，无法完成此次导出。</translation>
    </message>
    <message>
        <source>There is no episode in this range.</source>
        <translation>这个范围内没有任何一段经过。</translation>
    </message>
</context>
<context>
    <name>lightcone::dialogs::exports::Preview</name>
    <message>
        <source>Preview</source>
        <translation>预览</translation>
    </message>
    <message>
        <source>Drawing the preview…</source>
        <translation>正在绘制预览…</translation>
    </message>
</context>
<context>
    <name>lightcone::window::FigureCommands</name>
    <message>
        <source>Copy as a picture</source>
        <translation>复制为图片</translation>
    </message>
    <message>
        <source>Copy as Mermaid</source>
        <translation>复制为 Mermaid</translation>
    </message>
    <message>
        <source>The figure is on the clipboard.</source>
        <translation>图已复制到剪贴板。</translation>
    </message>
</context>
<context>
    <name>lightcone::panels::inspector::AccountView</name>
    <message>
        <source>BY THE RULE</source>
        <translation>依据的规则</translation>
    </message>
    <message>
        <source>AFTER</source>
        <translation>触发</translation>
    </message>
    <message>
        <source>CHANGED</source>
        <translation>变化</translation>
    </message>
    <message>
        <source>THEN</source>
        <translation>随后</translation>
    </message>
    <message>
        <source>WHAT BECAME OF IT</source>
        <translation>它的结局</translation>
    </message>
    <message>
        <source>THE STEP THAT SENT IT</source>
        <translation>发出它的那一步</translation>
    </message>
    <message>
        <source>IN THIS ROLE SINCE</source>
        <translation>当前角色始于</translation>
    </message>
    <message>
        <source>ITS LAST STEP</source>
        <translation>最近一步</translation>
    </message>
    <message>
        <source>NOTABLE STEPS</source>
        <translation>值得注意的步骤</translation>
    </message>
    <message>
        <source>THE MESSAGE</source>
        <translation>消息内容</translation>
    </message>
    <message>
        <source>CHANGES IN DETAIL</source>
        <translation>变化详情</translation>
    </message>
</context>
<context>
    <name>lightcone::panels::inspector::CodeDialog</name>
    <message>
        <source>The code of this rule</source>
        <translation>这条规则的代码</translation>
    </message>
    <message>
        <source>Places in the code</source>
        <translation>代码中的位置</translation>
    </message>
    <message>
        <source>%1, line %2 (%3 of %4)</source>
        <translation>%1，第 %2 行（第 %3 处，共 %4 处）</translation>
    </message>
</context>
<context>
    <name>lightcone::panels::inspector::CheckModel</name>
    <message>
        <source>not judged</source>
        <translation>未判定</translation>
    </message>
    <message>
        <source>Times that it was put to the test: %1</source>
        <translation>受检验的次数：%1</translation>
    </message>
    <message>
        <source>suspect</source>
        <translation>可疑</translation>
    </message>
    <message>
        <source>suspect at event %1</source>
        <translation>在事件 %1 处可疑</translation>
    </message>
    <message>
        <source>Expected by line %1 of the scenario</source>
        <translation>场景第 %1 行的期望</translation>
    </message>
    <message>
        <source>held at event %1</source>
        <translation>在事件 %1 处成立</translation>
    </message>
    <message>
        <source>holds</source>
        <translation>成立</translation>
    </message>
    <message>
        <source>broken at event %1</source>
        <translation>在事件 %1 处被破坏</translation>
    </message>
    <message>
        <source>broken</source>
        <translation>被破坏</translation>
    </message>
    <message>
        <source>not judged from event %1 on</source>
        <translation>自事件 %1 起不再判定</translation>
    </message>
    <message>
        <source>not yet judged</source>
        <translation>尚未判定</translation>
    </message>
    <message>
        <source>Checks</source>
        <translation>检查项</translation>
    </message>
    <message>
        <source>So far</source>
        <translation>目前为止</translation>
    </message>
    <message>
        <source>Linearizable</source>
        <translation>可线性化</translation>
    </message>
    <message>
        <source>Each operation of a client takes effect at one moment between its request and its reply.</source>
        <translation>客户端的每个操作都在其请求与应答之间的某一时刻生效。</translation>
    </message>
    <message>
        <source>gave up</source>
        <translation>已放弃判定</translation>
    </message>
    <message>
        <source>not applicable</source>
        <translation>不适用</translation>
    </message>
    <message>
        <source>event %1</source>
        <translation>事件 %1</translation>
    </message>
    <message>
        <source>Line %1: %2</source>
        <translation>第 %1 行：%2</translation>
    </message>
    <message>
        <source>remark</source>
        <translation>提示</translation>
    </message>
</context>
<context>
    <name>lightcone::panels::inspector::Checks</name>
    <message>
        <source>Checks</source>
        <translation>检查项</translation>
    </message>
    <message>
        <source>Choose a check to see its condition and its source. A broken one leads to the event that broke it.</source>
        <translation>选择一行，可以看到它保证什么、出处在哪里；被破坏或不再判定的条件会带您转到说明此事的事件。</translation>
    </message>
</context>
<context>
    <name>lightcone::panels::inspector::FieldModel</name>
    <message numerus="yes">
        <source>%n more before</source>
        <translation>
            <numerusform>前面还有 %n 项</numerusform>
        </translation>
    </message>
    <message>
        <source>Field</source>
        <translation>字段</translation>
    </message>
    <message>
        <source>Now</source>
        <translation>现在</translation>
    </message>
    <message>
        <source>Before</source>
        <translation>之前</translation>
    </message>
</context>
<context>
    <name>lightcone::panels::inspector::FieldTree</name>
    <message>
        <source>State of the node</source>
        <translation>节点的状态</translation>
    </message>
    <message>
        <source>Copy the value</source>
        <translation>复制值</translation>
    </message>
    <message>
        <source>Copy the path</source>
        <translation>复制路径</translation>
    </message>
    <message>
        <source>Run until it changes from this…</source>
        <translation>运行到它不再是这个值…</translation>
    </message>
</context>
<context>
    <name>lightcone::panels::inspector::FlightModel</name>
    <message>
        <source>held by a message rule</source>
        <translation>被消息规则扣留</translation>
    </message>
    <message>
        <source>will be lost: the link is cut</source>
        <translation>将会丢失：链路已切断</translation>
    </message>
    <message>
        <source>in %1</source>
        <translation>%1 后</translation>
    </message>
    <message>
        <source>now</source>
        <translation>现在</translation>
    </message>
    <message>
        <source>%1 timer</source>
        <translation>%1定时器</translation>
    </message>
    <message>
        <source>What</source>
        <translation>内容</translation>
    </message>
    <message>
        <source>From</source>
        <translation>从</translation>
    </message>
    <message>
        <source>To</source>
        <translation>到</translation>
    </message>
    <message>
        <source>When</source>
        <translation>何时</translation>
    </message>
</context>
<context>
    <name>lightcone::panels::inspector::Flights</name>
    <message>
        <source>Next events</source>
        <translation>接下来可能发生的事</translation>
    </message>
    <message>
        <source>Deliver</source>
        <translation>送达</translation>
    </message>
    <message>
        <source>Does it at once</source>
        <translation>让它立即发生</translation>
    </message>
    <message>
        <source>Drop</source>
        <translation>丢弃</translation>
    </message>
    <message>
        <source>The message is lost</source>
        <translation>这条消息消失</translation>
    </message>
    <message>
        <source>Duplicate</source>
        <translation>复制一份</translation>
    </message>
    <message>
        <source>A second copy is under way</source>
        <translation>途中会多出一份副本</translation>
    </message>
    <message>
        <source>Delay…</source>
        <translation>延迟…</translation>
    </message>
    <message>
        <source>It arrives later</source>
        <translation>它会晚一些到达</translation>
    </message>
    <message>
        <source>Delay the message</source>
        <translation>延迟这条消息</translation>
    </message>
    <message>
        <source>By how long, such as 20ms or 1.5s:</source>
        <translation>延迟多久，例如 20ms 或 1.5s:</translation>
    </message>
    <message>
        <source>Do this next</source>
        <translation>接下来就发生它</translation>
    </message>
    <message>
        <source>Deliver now</source>
        <translation>立即送达</translation>
    </message>
    <message>
        <source>Fire now</source>
        <translation>立即触发</translation>
    </message>
    <message>
        <source>Go to where it was sent</source>
        <translation>转到发送它的地方</translation>
    </message>
    <message>
        <source>No message is under way and no timer is armed.</source>
        <translation>途中没有消息，也没有设定定时器。</translation>
    </message>
    <message>
        <source>By hand: choose a line and press Enter to make it the next event.</source>
        <translation>手动：选择一行并按回车，它就是接下来发生的事。</translation>
    </message>
    <message>
        <source>Press Enter to make the chosen line the next event.</source>
        <translation>按回车让选中的一行接下来发生。</translation>
    </message>
</context>
<context>
    <name>lightcone::panels::inspector::Inspector</name>
    <message>
        <source>after</source>
        <translation>在此之前：</translation>
    </message>
    <message>
        <source>Show fewer fields</source>
        <translation>收起次要字段</translation>
    </message>
    <message numerus="yes">
        <source>Show %n more fields</source>
        <translation>
            <numerusform>再显示 %n 个字段</numerusform>
        </translation>
    </message>
    <message>
        <source>Select a node in the topology or the timeline to see its state.</source>
        <translation>在拓扑图或时间线中选择一个节点，查看它的状态。</translation>
    </message>
    <message>
        <source>NEXT TO ARRIVE</source>
        <translation>即将到达</translation>
    </message>
    <message>
        <source>TIMERS</source>
        <translation>定时器</translation>
    </message>
    <message>
        <source>SAFETY</source>
        <translation>安全性</translation>
    </message>
    <message>
        <source>%1 → %2</source>
        <translation>%1 → %2</translation>
    </message>
    <message>
        <source>It has done nothing yet.</source>
        <translation>它还什么都没有做。</translation>
    </message>
    <message>
        <source>because</source>
        <translation>起因</translation>
    </message>
    <message>
        <source>its last step, %1 before this moment</source>
        <translation>它的上一步，在此刻之前 %1</translation>
    </message>
    <message>
        <source>%1 %2 → %3</source>
        <translation>%1 %2 → %3</translation>
    </message>
    <message>
        <source>held</source>
        <translation>被扣留</translation>
    </message>
    <message>
        <source>cut</source>
        <translation>已切断</translation>
    </message>
    <message>
        <source>REFUSED OR IGNORED EARLIER</source>
        <translation>此前被拒绝或忽略</translation>
    </message>
    <message>
        <source>in %1</source>
        <translation>%1 后</translation>
    </message>
    <message>
        <source>now</source>
        <translation>现在</translation>
    </message>
    <message>
        <source>Starts a new branch at the cursor.</source>
        <translation>将从光标处开始一个新分支。</translation>
    </message>
    <message>
        <source>Deliver</source>
        <translation>送达</translation>
    </message>
    <message>
        <source>Drop</source>
        <translation>丢弃</translation>
    </message>
    <message>
        <source>Nothing is under way to or from it.</source>
        <translation>没有发往它或由它发出的消息在途中。</translation>
    </message>
    <message>
        <source>THE STATE OF %1</source>
        <translation>%1 的状态</translation>
    </message>
    <message numerus="yes">
        <source>and %n more, see In flight</source>
        <translation>
            <numerusform>还有 %n 条，见“在途”</numerusform>
        </translation>
    </message>
    <message>
        <source>due</source>
        <translation>到期</translation>
    </message>
    <message>
        <source>Fire now</source>
        <translation>立即触发</translation>
    </message>
    <message>
        <source>Fires the timer at once.</source>
        <translation>让定时器立即到期。</translation>
    </message>
    <message>
        <source>event %1</source>
        <translation>事件 %1</translation>
    </message>
    <message>
        <source>its last step, at this moment</source>
        <translation>它的上一步，就在此刻</translation>
    </message>
    <message>
        <source>Answer the question first: the answer stands here.</source>
        <translation>请先回答问题：答案就在这里。</translation>
    </message>
    <message>
        <source>at this moment</source>
        <translation>就在此刻</translation>
    </message>
    <message>
        <source>%1 before this moment</source>
        <translation>在此刻之前 %1</translation>
    </message>
</context>
<context>
    <name>lightcone::pages::lesson::Choices</name>
    <message>
        <source>Answer %1: %2</source>
        <translation>答案 %1：%2</translation>
    </message>
</context>
<context>
    <name>lightcone::pages::lesson::Dots</name>
    <message>
        <source>All %1 texts are told</source>
        <translation>%1 段文字已全部讲完</translation>
    </message>
    <message>
        <source>Text %1 of %2</source>
        <translation>第 %1 段文字，共 %2 段</translation>
    </message>
</context>
<context>
    <name>lightcone::pages::lesson::Heading</name>
    <message>
        <source>%1 · %2 of %3</source>
        <translation>%1 · 第 %2 课，共 %3 课</translation>
    </message>
    <message>
        <source>about %1 min left</source>
        <translation>剩余约 %1 分钟</translation>
    </message>
    <message>
        <source>under 1 min left</source>
        <translation>剩余不到 1 分钟</translation>
    </message>
    <message>
        <source>%1 · deeper, %2 of %3</source>
        <translation>%1 · 深入，第 %2 课，共 %3 课</translation>
    </message>
</context>
<context>
    <name>lightcone::pages::lesson::LoadChart</name>
    <message>
        <source>Measured over the last %1</source>
        <translation>按最近 %1 统计</translation>
    </message>
    <message>
        <source>99 of 100 answers within %1</source>
        <translation>99% 的应答在 %1 内</translation>
    </message>
    <message>
        <source>%1 answers a second</source>
        <translation>每秒 %1 个应答</translation>
    </message>
</context>
<context>
    <name>lightcone::pages::lesson::Panel</name>
    <message>
        <source>Line %1 of this lesson: %2</source>
        <translation>本课第 %1 行：%2</translation>
    </message>
    <message>
        <source>Show it beside its simulated twin</source>
        <translation>与它的模拟版本并排显示</translation>
    </message>
    <message>
        <source>Go on by itself</source>
        <translation>自动继续</translation>
    </message>
    <message>
        <source>Explore freely</source>
        <translation>自由探索</translation>
    </message>
    <message>
        <source>Lesson</source>
        <translation>课程</translation>
    </message>
    <message>
        <source>Each text stays for as long as it takes to read it.</source>
        <translation>每段文字都会停留足够的阅读时间。</translation>
    </message>
    <message>
        <source>Continue  ⏎</source>
        <translation>继续  ⏎</translation>
    </message>
    <message>
        <source>Next lesson  ⏎</source>
        <translation>下一课  ⏎</translation>
    </message>
    <message>
        <source>Space or Enter. While the picture moves, it jumps to the next text.</source>
        <translation>空格键或回车键。画面移动时，会直接跳到下一段文字。</translation>
    </message>
    <message>
        <source>Start again</source>
        <translation>重新开始</translation>
    </message>
    <message>
        <source>Show what decided it: %1</source>
        <translation>查看决定答案的事件：%1</translation>
    </message>
    <message>
        <source>Choose an answer with its key, or with Tab and Enter.</source>
        <translation>按答案前面的键，或用 Tab 和 Enter 选择答案。</translation>
    </message>
    <message>
        <source>←  Back</source>
        <translation>←  返回</translation>
    </message>
    <message>
        <source>The run goes on without the lesson&apos;s script, with all panels. You can come back.</source>
        <translation>运行不再按课程的剧本继续，并显示所有面板。你随时可以回来。</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>暂停</translation>
    </message>
    <message>
        <source>Play on</source>
        <translation>继续播放</translation>
    </message>
    <message>
        <source>Choose an answer</source>
        <translation>请选择答案</translation>
    </message>
    <message>
        <source>Back to the lesson</source>
        <translation>回到课程</translation>
    </message>
    <message>
        <source>Next lesson</source>
        <translation>下一课</translation>
    </message>
    <message>
        <source>Right-click a node to crash it or to send it a request. Click a link to cut it. The run then goes on and shows what follows.</source>
        <translation>右键单击节点，可以让它崩溃或向它发送请求。单击链路可以切断它。随后运行会继续，让你看到后果。</translation>
    </message>
    <message>
        <source>Right-click a node to crash it or to send it a request.</source>
        <translation>右键单击节点，可以让它崩溃或向它发送请求。</translation>
    </message>
    <message>
        <source>To act on a node or a link yourself, click “Show everything”.</source>
        <translation>若想亲手操作节点或链路，请单击“显示全部”。</translation>
    </message>
    <message>
        <source>Right-click a node or a link to see what you can do to it.</source>
        <translation>右键单击节点或链路，看看能对它做什么。</translation>
    </message>
</context>
<context>
    <name>lightcone::pages::lesson::Player</name>
    <message>
        <source>task %1</source>
        <translation>任务 %1</translation>
    </message>
    <message>
        <source>solution %1</source>
        <translation>解法 %1</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>lesson</source>
        <translation>课程</translation>
    </message>
    <message>
        <source>explored</source>
        <translation>自由探索</translation>
    </message>
</context>
<context>
    <name>lightcone::pages::lesson::Strip</name>
    <message>
        <source>Back to the lesson</source>
        <translation>回到课程</translation>
    </message>
    <message>
        <source>Previous text</source>
        <translation>上一段旁白</translation>
    </message>
    <message>
        <source>Next text</source>
        <translation>下一段旁白</translation>
    </message>
    <message>
        <source>Put away</source>
        <translation>收起</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>The run is yours. Right-click a node or a link to act on it.</source>
        <translation>现在由你来操作。右键单击节点或链路即可动手。</translation>
    </message>
</context>
<context>
    <name>lightcone::window::Controls</name>
    <message>
        <source>Traffic</source>
        <translation>流量</translation>
    </message>
    <message>
        <source>Repair all</source>
        <translation>全部修复</translation>
    </message>
    <message>
        <source>A client&apos;s request</source>
        <translation>客户端的请求</translation>
    </message>
    <message>
        <source>Send</source>
        <translation>发送</translation>
    </message>
    <message>
        <source>Speed</source>
        <translation>速度</translation>
    </message>
    <message>
        <source>no requests</source>
        <translation>没有请求</translation>
    </message>
    <message>
        <source>Real nodes run at their own speed; the recorded past can be replayed at any speed</source>
        <translation>真实节点按自己的速度运行；过去的部分可以按任意速度回放</translation>
    </message>
    <message>
        <source>by hand</source>
        <translation>手动</translation>
    </message>
    <message>
        <source>Sends a client&apos;s request to the cluster; to ask only one node, add: to n2</source>
        <translation>由客户端向集群请求；要指定节点，请加上：to n2</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>暂停</translation>
    </message>
    <message>
        <source>Play</source>
        <translation>播放</translation>
    </message>
</context>
<context>
    <name>lightcone::window::FilterBar</name>
    <message>
        <source>Filter…</source>
        <translation>筛选…</translation>
    </message>
    <message>
        <source>Filter of the events</source>
        <translation>事件筛选</translation>
    </message>
    <message>
        <source>Causal cone</source>
        <translation>因果锥</translation>
    </message>
    <message>
        <source>Highlights the causes and consequences of the selected event (C)</source>
        <translation>突出导致所选事件的一切，以及由它引出的一切(C)</translation>
    </message>
    <message>
        <source>Filter, such as %1</source>
        <translation>筛选，例如 %1</translation>
    </message>
    <message>
        <source>Filter, column %1: %2</source>
        <translation>筛选条件第 %1 列：%2</translation>
    </message>
</context>
<context>
    <name>lightcone::window::LessonStage</name>
    <message>
        <source>%1 later</source>
        <translation>%1 之后</translation>
    </message>
</context>
<context>
    <name>lightcone::panels::library::Library</name>
    <message>
        <source>Search runs and lessons</source>
        <translation>搜索运行和课程</translation>
    </message>
    <message>
        <source>Search the library</source>
        <translation>搜索资料库</translation>
    </message>
    <message>
        <source>Library</source>
        <translation>资料库</translation>
    </message>
</context>
<context>
    <name>lightcone::panels::library::LibraryModel</name>
    <message>
        <source>Recent files</source>
        <translation>最近的文件</translation>
    </message>
</context>
<context>
    <name>lightcone::panels::logs::Findings</name>
    <message>
        <source>Nothing is judged. If this is Raft, mark its terms, roles and votes in the mapping.</source>
        <translation>没有判定任何规则。如果这是 Raft，请在映射中标出任期、角色和投票。</translation>
    </message>
    <message>
        <source>Nothing is judged in these files.</source>
        <translation>这些文件中没有判定任何规则。</translation>
    </message>
    <message>
        <source>Findings</source>
        <translation>发现</translation>
    </message>
    <message>
        <source>suspect</source>
        <translation>可疑</translation>
    </message>
    <message>
        <source>not judged</source>
        <translation>未判定</translation>
    </message>
    <message>
        <source>change the mapping</source>
        <translation>修改映射</translation>
    </message>
    <message>
        <source>choose among %1 runs</source>
        <translation>在 %1 次运行中选择</translation>
    </message>
    <message>
        <source>VERDICT</source>
        <translation>判定</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>%1:</source>
        <translation>%1：</translation>
    </message>
    <message>
        <source>TOPICS: A CLICK FILTERS</source>
        <translation>主题：点击即可筛选</translation>
    </message>
    <message>
        <source>%1: all its times are drawn %2 later.</source>
        <translation>%1：它的所有时间都推后了 %2。</translation>
    </message>
    <message>
        <source>%1: all its times are drawn %2 earlier.</source>
        <translation>%1：它的所有时间都提前了 %2。</translation>
    </message>
    <message>
        <source>%1: %2 of its events are moved by up to %3, so that they follow their causes.</source>
        <translation>%1：有 %2 个事件移动了至多 %3，使其排在各自的原因之后。</translation>
    </message>
    <message>
        <source>and %1 more</source>
        <translation>另有 %1 项</translation>
    </message>
    <message>
        <source>The log has no times. Events stand in the order of cause and effect.</source>
        <translation>日志没有时间。事件按因果顺序排列。</translation>
    </message>
    <message>
        <source>CLOCKS</source>
        <translation>时钟</translation>
    </message>
    <message>
        <source>REMARKS</source>
        <translation>备注</translation>
    </message>
    <message>
        <source>broken</source>
        <translation>被破坏</translation>
    </message>
    <message>
        <source>holds</source>
        <translation>成立</translation>
    </message>
    <message>
        <source>event %1</source>
        <translation>事件 %1</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Read as %1: %2 lines</source>
        <translation>按%1读取：%2 行</translation>
    </message>
    <message>
        <source>%1, %2 with facts, %3 with a time and a node</source>
        <translation>%1，%2 行含事实，%3 行含时间和节点</translation>
    </message>
    <message>
        <source>%1 not understood</source>
        <translation>%1 行未能理解</translation>
    </message>
    <message>
        <source>ELECTIONS AND ENDS</source>
        <translation>选举与终止</translation>
    </message>
    <message>
        <source>“What happened” tells them.</source>
        <translation>见“发生了什么”。</translation>
    </message>
    <message>
        <source>List them as events</source>
        <translation>以事件列出</translation>
    </message>
</context>
<context>
    <name>lightcone::dialogs::general::LogsDialog</name>
    <message>
        <source>Open logs</source>
        <translation>打开日志</translation>
    </message>
    <message>
        <source>One on each line: a file, a folder, or a node with the command that prints its log.</source>
        <translation>每行一项：文件、文件夹，或节点及输出其日志的命令。</translation>
    </message>
    <message>
        <source>&amp;Add files…</source>
        <translation>添加文件(&amp;A)…</translation>
    </message>
    <message>
        <source>Add a fol&amp;der…</source>
        <translation>添加文件夹(&amp;D)…</translation>
    </message>
    <message>
        <source>&amp;Save the list…</source>
        <translation>保存列表(&amp;S)…</translation>
    </message>
    <message>
        <source>&amp;Follow</source>
        <translation>持续跟踪(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;Read once</source>
        <translation>读取一次(&amp;R)</translation>
    </message>
    <message>
        <source>The name %1 does not fit on a line.</source>
        <translation>名称 %1 无法写在一行中。</translation>
    </message>
    <message>
        <source>Line %1: %2</source>
        <translation>第 %1 行：%2</translation>
    </message>
    <message>
        <source>Lists of logs (*.follow)</source>
        <translation>日志列表 (*.follow)</translation>
    </message>
    <message>
        <source>%1 wants to start a program for each log (%2), in its own folder.</source>
        <translation>%1 要在其所在文件夹中为每份日志（%2）启动一个程序。</translation>
    </message>
</context>
<context>
    <name>lightcone::window::LogCommands</name>
    <message>
        <source>nothing found</source>
        <translation>未发现问题</translation>
    </message>
    <message>
        <source>Open &amp;logs…</source>
        <translation>打开日志(&amp;L)…</translation>
    </message>
    <message>
        <source>Logs</source>
        <translation>日志</translation>
    </message>
    <message>
        <source>Read the logs once for that.</source>
        <translation>请先以“读取一次”打开日志。</translation>
    </message>
    <message>
        <source>Open a folder of logs…</source>
        <translation>打开日志文件夹…</translation>
    </message>
    <message>
        <source>How this log is read…</source>
        <translation>此日志的读法…</translation>
    </message>
    <message>
        <source>Another run of this log…</source>
        <translation>此日志中的另一次运行…</translation>
    </message>
    <message>
        <source>Open the log itself, not its saved run.</source>
        <translation>请打开日志本身，而不是由它保存的运行。</translation>
    </message>
    <message>
        <source>Open a log first.</source>
        <translation>请先打开日志。</translation>
    </message>
    <message>
        <source>These files hold one run.</source>
        <translation>这些文件只包含一次运行。</translation>
    </message>
    <message>
        <source>Open a folder of logs</source>
        <translation>打开日志文件夹</translation>
    </message>
    <message>
        <source>the pasted text</source>
        <translation>粘贴的文本</translation>
    </message>
    <message>
        <source>A mapping says how logs are read: open it together with them.</source>
        <translation>映射说明如何读取日志：请把它和日志一起打开。</translation>
    </message>
    <message>
        <source>pasted text</source>
        <translation>粘贴的文本</translation>
    </message>
    <message>
        <source>Reading %1…</source>
        <translation>正在读取 %1…</translation>
    </message>
    <message>
        <source>Which run?</source>
        <translation>哪一次运行？</translation>
    </message>
    <message>
        <source>Lines</source>
        <translation>日志行</translation>
    </message>
    <message>
        <source>Verdict</source>
        <translation>判定</translation>
    </message>
    <message>
        <source>Run %1</source>
        <translation>运行 %1</translation>
    </message>
    <message>
        <source>File</source>
        <translation>文件</translation>
    </message>
    <message>
        <source>Cannot open %1</source>
        <translation>无法打开 %1</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>运行</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>节点</translation>
    </message>
</context>
<context>
    <name>lightcone::dialogs::general::MappingDialog</name>
    <message>
        <source>Something else</source>
        <translation>其他含义</translation>
    </message>
    <message>
        <source>How to read this log</source>
        <translation>如何读取此日志</translation>
    </message>
    <message>
        <source>Sample lines</source>
        <translation>示例行</translation>
    </message>
    <message>
        <source>Click a word and say what it is</source>
        <translation>点击一个词，说明它是什么</translation>
    </message>
    <message>
        <source>One line of each kind is shown. What you mark holds for all lines like it. Drag to mark more or less than a word.</source>
        <translation>每类行显示一行。你的标记适用于所有同类的行。拖动可标记任意一段文字。</translation>
    </message>
    <message>
        <source>The mapping</source>
        <translation>映射</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>撤销</translation>
    </message>
    <message>
        <source>The proposal</source>
        <translation>建议的映射</translation>
    </message>
    <message>
        <source>Begin with</source>
        <translation>起点</translation>
    </message>
    <message>
        <source>Load…</source>
        <translation>载入…</translation>
    </message>
    <message>
        <source>A small file that you can edit and share. The command line takes it too.</source>
        <translation>一个可以编辑和分享的小文件，命令行也能使用。</translation>
    </message>
    <message>
        <source>Open the log</source>
        <translation>打开日志</translation>
    </message>
    <message>
        <source>This is %1</source>
        <translation>这是%1</translation>
    </message>
    <message>
        <source>This is another field of the state…</source>
        <translation>这是状态的另一个字段…</translation>
    </message>
    <message>
        <source>A field of the state</source>
        <translation>状态的字段</translation>
    </message>
    <message>
        <source>Its name:</source>
        <translation>名称：</translation>
    </message>
    <message>
        <source>Faint lines are not understood.</source>
        <translation>浅色的行未能理解。</translation>
    </message>
    <message>
        <source>Load a mapping</source>
        <translation>载入映射</translation>
    </message>
    <message>
        <source>Mappings (*.mapping);;All files (*)</source>
        <translation>映射 (*.mapping);;所有文件 (*)</translation>
    </message>
    <message>
        <source>Save the mapping</source>
        <translation>保存映射</translation>
    </message>
    <message>
        <source>Mappings (*.mapping)</source>
        <translation>映射 (*.mapping)</translation>
    </message>
    <message>
        <source>Save…</source>
        <translation>保存…</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Saved as %1.</source>
        <translation>已保存为 %1。</translation>
    </message>
    <message>
        <source>Of the first %1 lines, %2 are read, and %5 give facts. Nodes: %3. Arrows: %4.</source>
        <translation>前 %1 行中，已读取 %2 行，%5 行给出事实。节点：%3。箭头：%4。</translation>
    </message>
</context>
<context>
    <name>lightcone::panels::logs::LogLines</name>
    <message>
        <source>The lines of the file</source>
        <translation>文件中的行</translation>
    </message>
    <message>
        <source>Lines that were not understood</source>
        <translation>未能理解的行</translation>
    </message>
    <message>
        <source>%1, line %2, was not understood</source>
        <translation>未能理解 %1 第 %2 行</translation>
    </message>
    <message>
        <source>Not understood: %1</source>
        <translation>未理解：%1</translation>
    </message>
    <message>
        <source>This event has no line of its own.</source>
        <translation>此事件没有对应的行。</translation>
    </message>
    <message>
        <source>and %1 more</source>
        <translation>另有 %1 项</translation>
    </message>
</context>
<context>
    <name>lightcone::common::run::Evidence</name>
    <message>
        <source>Its cause is a guess: %1 from %2 is only the newest message that %3 had received.</source>
        <translation>其原因只是推测：来自 %2 的 %1 不过是 %3 当时最近收到的消息。</translation>
    </message>
    <message>
        <source>%1, line %2</source>
        <translation>%1 第 %2 行</translation>
    </message>
    <message>
        <source>inferred from %1</source>
        <translation>由 %1推断</translation>
    </message>
    <message>
        <source>%1, drawn %2 later than its time stamp</source>
        <translation>%1，比其时间戳推后 %2 绘制</translation>
    </message>
    <message>
        <source>%1, drawn %2 earlier than its time stamp</source>
        <translation>%1，比其时间戳提前 %2 绘制</translation>
    </message>
    <message>
        <source>This arrow is inferred: the log does not state both of its ends.</source>
        <translation>此箭头是推断的：日志没有写明它的两端。</translation>
    </message>
    <message>
        <source>This run was read from files. Its nodes do not run here, so it cannot go on or be changed.</source>
        <translation>此运行读自文件。它的节点不在这里运行，因此不能继续，也不能改动。</translation>
    </message>
    <message>
        <source>Lightcone only reads the status of this cluster. It causes no fault and sends no request.</source>
        <translation>Lightcone 只读取此集群的状态，不制造故障，也不发送请求。</translation>
    </message>
</context>
<context>
    <name>lightcone::window::LogPanels</name>
    <message>
        <source>Findings</source>
        <translation>发现</translation>
    </message>
    <message>
        <source>Lines</source>
        <translation>日志行</translation>
    </message>
</context>
<context>
    <name>lightcone::common::run::Wording</name>
    <message>
        <source>step %1</source>
        <translation>第 %1 步</translation>
    </message>
    <message>
        <source>start</source>
        <translation>启动</translation>
    </message>
    <message>
        <source>crash</source>
        <translation>崩溃</translation>
    </message>
    <message>
        <source>restart</source>
        <translation>重启</translation>
    </message>
    <message>
        <source>pause</source>
        <translation>暂停</translation>
    </message>
    <message>
        <source>resume</source>
        <translation>恢复</translation>
    </message>
    <message>
        <source>send</source>
        <translation>发送</translation>
    </message>
    <message>
        <source>deliver</source>
        <translation>送达</translation>
    </message>
    <message>
        <source>drop</source>
        <translation>丢弃</translation>
    </message>
    <message>
        <source>duplicate</source>
        <translation>复制</translation>
    </message>
    <message>
        <source>timer</source>
        <translation>定时器</translation>
    </message>
    <message>
        <source>write</source>
        <translation>写入</translation>
    </message>
    <message>
        <source>sync</source>
        <translation>落盘</translation>
    </message>
    <message>
        <source>request</source>
        <translation>请求</translation>
    </message>
    <message>
        <source>reply</source>
        <translation>答复</translation>
    </message>
    <message>
        <source>note</source>
        <translation>说明</translation>
    </message>
    <message>
        <source>cut</source>
        <translation>已切断</translation>
    </message>
    <message>
        <source>heal</source>
        <translation>恢复链路</translation>
    </message>
    <message>
        <source>message rule</source>
        <translation>消息规则</translation>
    </message>
    <message>
        <source>link</source>
        <translation>链路</translation>
    </message>
    <message>
        <source>clock</source>
        <translation>时钟</translation>
    </message>
    <message>
        <source>disk</source>
        <translation>磁盘</translation>
    </message>
    <message>
        <source>act</source>
        <translation>操作</translation>
    </message>
    <message>
        <source>say</source>
        <translation>旁白</translation>
    </message>
    <message>
        <source>ask</source>
        <translation>提问</translation>
    </message>
    <message>
        <source>expect</source>
        <translation>期望</translation>
    </message>
    <message>
        <source>violation</source>
        <translation>违反</translation>
    </message>
    <message>
        <source>gap</source>
        <translation>缺口</translation>
    </message>
    <message>
        <source>not started</source>
        <translation>尚未启动</translation>
    </message>
    <message>
        <source>up</source>
        <translation>运行中</translation>
    </message>
    <message>
        <source>paused</source>
        <translation>已暂停</translation>
    </message>
    <message>
        <source>crashed</source>
        <translation>已崩溃</translation>
    </message>
    <message>
        <source>lost on the way</source>
        <translation>在途中丢失</translation>
    </message>
    <message>
        <source>the link is cut</source>
        <translation>链路已切断</translation>
    </message>
    <message>
        <source>the receiver is down</source>
        <translation>对方不在</translation>
    </message>
    <message>
        <source>a message rule</source>
        <translation>一条消息规则</translation>
    </message>
    <message>
        <source>not known whether it arrived</source>
        <translation>不知是否送达</translation>
    </message>
    <message>
        <source>%1 from %2 to %3 may have arrived</source>
        <translation>%2 发给 %3 的 %1 可能已送达</translation>
    </message>
    <message>
        <source>dropped by hand</source>
        <translation>被手动丢弃</translation>
    </message>
    <message>
        <source>%1 starts</source>
        <translation>%1 启动</translation>
    </message>
    <message>
        <source>a message</source>
        <translation>一条消息</translation>
    </message>
    <message>
        <source>%1 crashes</source>
        <translation>%1 崩溃</translation>
    </message>
    <message>
        <source>%1 restarts from its disk</source>
        <translation>%1 从磁盘重启</translation>
    </message>
    <message>
        <source>%1 is paused</source>
        <translation>%1 被暂停</translation>
    </message>
    <message>
        <source>%1 goes on</source>
        <translation>%1 继续运行</translation>
    </message>
    <message>
        <source>%1 sends %2 to %3</source>
        <translation>%1 向 %3 发送 %2</translation>
    </message>
    <message>
        <source>%1 gets %2 from %3</source>
        <translation>%1 收到来自 %3 的 %2</translation>
    </message>
    <message>
        <source>%1 from %2 to %3 is lost: %4</source>
        <translation>从 %2 发往 %3 的 %1 丢失：%4</translation>
    </message>
    <message>
        <source>a second copy of %1 from %2 to %3</source>
        <translation>从 %2 发往 %3 的 %1 多出一份副本</translation>
    </message>
    <message>
        <source>%1: the %2 timer fires</source>
        <translation>%1：%2定时器到期</translation>
    </message>
    <message>
        <source>%1 writes %2</source>
        <translation>%1 写入 %2</translation>
    </message>
    <message>
        <source>%1: its writes are durable</source>
        <translation>%1：已写入的内容落盘</translation>
    </message>
    <message>
        <source>%1 asks %2: %3</source>
        <translation>%1 请求 %2：%3</translation>
    </message>
    <message>
        <source>%1 is answered: %2</source>
        <translation>%1 得到答复：%2</translation>
    </message>
    <message>
        <source>the link from %1 to %2 is cut</source>
        <translation>从 %1 到 %2 的链路被切断</translation>
    </message>
    <message>
        <source>the link from %1 to %2 is healed</source>
        <translation>从 %1 到 %2 的链路恢复</translation>
    </message>
    <message>
        <source>%1 is broken: %2</source>
        <translation>“%1”被破坏：%2</translation>
    </message>
    <message>
        <source>%1 is no longer judged: %2</source>
        <translation>自此不再判定“%1”：%2</translation>
    </message>
    <message>
        <source>%1 from %2</source>
        <translation>来自 %2 的 %1</translation>
    </message>
    <message>
        <source>the %1 timer fired</source>
        <translation>%1定时器到期</translation>
    </message>
    <message>
        <source>it started</source>
        <translation>它启动了</translation>
    </message>
    <message>
        <source>it restarted from its disk</source>
        <translation>它从磁盘重启了</translation>
    </message>
    <message>
        <source>the clock of %1: %2</source>
        <translation>%1 的时钟：%2</translation>
    </message>
    <message>
        <source>the disk of %1: %2</source>
        <translation>%1 的磁盘：%2</translation>
    </message>
    <message>
        <source>the processor of %1: %2</source>
        <translation>%1 的处理器：%2</translation>
    </message>
    <message>
        <source>processor</source>
        <translation>处理器</translation>
    </message>
    <message>
        <source>the sender crashed before it had left</source>
        <translation>还没发出，发送方就崩溃了</translation>
    </message>
    <message>
        <source>the receiver&apos;s queue is full</source>
        <translation>接收方的队列已满</translation>
    </message>
    <message>
        <source>all links: %1</source>
        <translation>所有链路：%1</translation>
    </message>
    <message>
        <source>the link from %1 to %2: %3</source>
        <translation>从 %1 到 %2 的链路：%3</translation>
    </message>
    <message>
        <source>refused: {}</source>
        <translation>拒绝：{}</translation>
    </message>
    <message>
        <source>its disk is full</source>
        <translation>它的磁盘已满</translation>
    </message>
    <message>
        <source>somebody ran “%1”</source>
        <translation>有人执行了“%1”</translation>
    </message>
    <message>
        <source>Ready</source>
        <translation>就绪</translation>
    </message>
    <message>
        <source>Paused</source>
        <translation>已暂停</translation>
    </message>
    <message>
        <source>Paused: events are still recorded</source>
        <translation>已暂停：其间发生的事仍在记录</translation>
    </message>
    <message>
        <source>By hand: pick the next event</source>
        <translation>手动：请选择接下来发生什么</translation>
    </message>
    <message>
        <source>Running</source>
        <translation>正在运行</translation>
    </message>
    <message>
        <source>Running at %1 speed</source>
        <translation>以 %1 速度运行</translation>
    </message>
    <message>
        <source>Running as fast as possible</source>
        <translation>正在全速运行</translation>
    </message>
    <message>
        <source>Running: %1 of %2 nodes connected</source>
        <translation>正在运行：已连接 %2 个节点中的 %1 个</translation>
    </message>
    <message>
        <source>%3 s behind: %1 of %2 nodes connected</source>
        <translation>落后 %3 秒：已连接 %2 个节点中的 %1 个</translation>
    </message>
    <message>
        <source>Live: %1 of %2 nodes connected</source>
        <translation>实时：已连接 %2 个节点中的 %1 个</translation>
    </message>
    <message>
        <source>Repeating the run: %1 %</source>
        <translation>正在重放运行：%1 %</translation>
    </message>
    <message>
        <source>Stopped: %1</source>
        <translation>已停止：%1</translation>
    </message>
    <message>
        <source>No further events are possible</source>
        <translation>不会再有事情发生</translation>
    </message>
    <message>
        <source>Waiting for an answer</source>
        <translation>等待回答</translation>
    </message>
    <message>
        <source>Waiting for you</source>
        <translation>等你继续</translation>
    </message>
    <message>
        <source>Waiting for the nodes to answer init</source>
        <translation>等待节点回答 init</translation>
    </message>
    <message>
        <source>Waiting for the nodes to agree</source>
        <translation>等待节点达成一致</translation>
    </message>
    <message>
        <source>The scenario is over</source>
        <translation>场景已结束</translation>
    </message>
    <message>
        <source>The scenario is over: something failed</source>
        <translation>场景已结束：有检查未通过</translation>
    </message>
    <message>
        <source>Judged good</source>
        <translation>判定通过</translation>
    </message>
    <message>
        <source>Judged not good</source>
        <translation>判定未通过</translation>
    </message>
    <message>
        <source>Not good, but the repeated nodes had answered differently</source>
        <translation>未通过，但重放的节点曾作出不同的回答</translation>
    </message>
    <message>
        <source>The run has ended early</source>
        <translation>运行提前结束</translation>
    </message>
    <message>
        <source>Recorded run</source>
        <translation>已录制的运行</translation>
    </message>
    <message>
        <source>Recorded run, incomplete: %1</source>
        <translation>已录制的运行，不完整：%1</translation>
    </message>
    <message>
        <source>%1 gets no answer</source>
        <translation>%1 没有得到回答</translation>
    </message>
    <message>
        <source>%1 is asked for its status</source>
        <translation>查询 %1 的状态</translation>
    </message>
    <message>
        <source>it was asked for its status</source>
        <translation>查询了它的状态</translation>
    </message>
</context>
<context>
    <name>lightcone::panels::timeline::Branches</name>
    <message>
        <source>Branches</source>
        <translation>分支</translation>
    </message>
    <message>
        <source>Go to this branch</source>
        <translation>转到这个分支</translation>
    </message>
    <message>
        <source>Rename…</source>
        <translation>重命名…</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>删除</translation>
    </message>
    <message>
        <source>Rename branch</source>
        <translation>重命名分支</translation>
    </message>
    <message>
        <source>Name:</source>
        <translation>名称：</translation>
    </message>
</context>
<context>
    <name>lightcone::panels::timeline::Canvas</name>
    <message>
        <source>Timeline</source>
        <translation>时间线</translation>
    </message>
    <message>
        <source>A lane for each node and an arrow for each message. Arrow keys step by event, with Ctrl by the selected node&apos;s events; plus and minus zoom.</source>
        <translation>每个节点一条泳道，每条消息一个箭头。方向键按事件移动，加 Ctrl 则按所选节点的事件移动；加号和减号缩放。</translation>
    </message>
    <message>
        <source>Nothing has happened yet</source>
        <translation>还没有发生任何事</translation>
    </message>
    <message>
        <source>Open a run from the library</source>
        <translation>从资料库中打开一次运行</translation>
    </message>
</context>
<context>
    <name>lightcone::panels::timeline::DiagramDescriber</name>
    <message>
        <source>sent %1</source>
        <translation>发送于 %1</translation>
    </message>
    <message>
        <source>died %1 (%2)</source>
        <translation>丢失于 %1(%2)</translation>
    </message>
    <message>
        <source>arrived %1 (%2 later)</source>
        <translation>到达于 %1(%2 之后)</translation>
    </message>
    <message>
        <source>under way</source>
        <translation>在途中</translation>
    </message>
    <message>
        <source>event %1 at %2</source>
        <translation>事件 %1，时刻 %2</translation>
    </message>
    <message>
        <source>%1 events</source>
        <translation>%1 个事件</translation>
    </message>
    <message>
        <source>%1 messages %2</source>
        <translation>%1 条消息 %2</translation>
    </message>
    <message>
        <source>%1 events on %2</source>
        <translation>%2 上的 %1 个事件</translation>
    </message>
    <message>
        <source>%1 to %2; double-click to zoom in</source>
        <translation>%1 到 %2；双击可以看得更细</translation>
    </message>
    <message>
        <source>no order of the operations explains its answer</source>
        <translation>没有任何操作顺序能解释它得到的应答</translation>
    </message>
    <message>
        <source>may have taken effect %1</source>
        <translation>可能于 %1 生效</translation>
    </message>
    <message>
        <source>clients</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>Click to switch between one lane per client and one shared lane (G)</source>
        <translation>点击：每个客户端一条泳道，或全部共用一条（G）</translation>
    </message>
    <message>
        <source>Only routine messages here. Click to unfold</source>
        <translation>这里只有例行消息。单击展开</translation>
    </message>
    <message>
        <source>Double-click to see its messages</source>
        <translation>双击查看它的消息</translation>
    </message>
    <message>
        <source>Double-click to change</source>
        <translation>双击修改</translation>
    </message>
    <message>
        <source>Click the name to unfold</source>
        <translation>单击名称展开</translation>
    </message>
    <message>
        <source>Time passes, and nothing happens</source>
        <translation>时间流逝，什么也没有发生</translation>
    </message>
</context>
<context>
    <name>lightcone::panels::strip::FaultEditor</name>
    <message>
        <source>its branch is gone</source>
        <translation>它的分支已不存在</translation>
    </message>
    <message>
        <source>The run stays as it was: %1.</source>
        <translation>运行保持不变：%1。</translation>
    </message>
    <message>
        <source>added at %1</source>
        <translation>%1 处的新故障</translation>
    </message>
    <message>
        <source>deleted at %1</source>
        <translation>去掉 %1 处的故障</translation>
    </message>
    <message>
        <source>edited at %1</source>
        <translation>%1 处修改过的故障</translation>
    </message>
</context>
<context>
    <name>lightcone::panels::strip::FaultStrip</name>
    <message>
        <source>Faults and answers of the whole run</source>
        <translation>整个运行的故障与应答</translation>
    </message>
    <message>
        <source>from %1</source>
        <translation>从 %1 起</translation>
    </message>
    <message>
        <source>simulating, %1 %</source>
        <translation>正在模拟，%1 %</translation>
    </message>
    <message>
        <source>the same cost</source>
        <translation>代价不变</translation>
    </message>
    <message>
        <source>acts that no longer apply: %1</source>
        <translation>不再适用的操作：%1</translation>
    </message>
    <message>
        <source>Enter keeps it</source>
        <translation>按 Enter 保留</translation>
    </message>
    <message>
        <source>To add one, drag along a node&apos;s lane in the overview.</source>
        <translation>在总览中沿节点的泳道拖动，即可添加故障。</translation>
    </message>
    <message>
        <source>Drag it, or one of its ends. A right click offers more.</source>
        <translation>可以拖动它或它的一端。右键有更多操作。</translation>
    </message>
    <message>
        <source>Drag to select a range of time.</source>
        <translation>拖动以选择一个时间段。</translation>
    </message>
    <message>
        <source>Delete this fault</source>
        <translation>删除这个故障</translation>
    </message>
    <message>
        <source>Give it to %1</source>
        <translation>转给 %1</translation>
    </message>
</context>
<context>
    <name>lightcone::panels::strip::RangeDetails</name>
    <message>
        <source>Figures of the range</source>
        <translation>这段时间的数据</translation>
    </message>
    <message>
        <source>Counting…</source>
        <translation>正在统计…</translation>
    </message>
    <message>
        <source>The run shows no request in this range.</source>
        <translation>运行中没有显示这段时间内的请求。</translation>
    </message>
    <message>
        <source>Requests under way, by their longest wait</source>
        <translation>进行中的请求，按最长的等待分组</translation>
    </message>
    <message>
        <source>%1 neither slow nor failed</source>
        <translation>%1 个既不慢也未失败</translation>
    </message>
    <message>
        <source>%1 like this: %2</source>
        <translation>%1 个与此类似：%2</translation>
    </message>
    <message>
        <source>%1 without success</source>
        <translation>%1 个未成功</translation>
    </message>
    <message>
        <source>median %1</source>
        <translation>中位数 %1</translation>
    </message>
</context>
<context>
    <name>lightcone::panels::timeline::Minimap</name>
    <message>
        <source>The whole run</source>
        <translation>整个运行过程</translation>
    </message>
    <message>
        <source>The whole run: drag to move what the timeline shows</source>
        <translation>整个运行过程：拖动可以移动时间线显示的部分</translation>
    </message>
</context>
<context>
    <name>lightcone::panels::timeline::StrandView</name>
    <message>
        <source>Messages of the episode</source>
        <translation>这段经过的消息</translation>
    </message>
    <message>
        <source>Messages of the request</source>
        <translation>请求的消息</translation>
    </message>
</context>
<context>
    <name>lightcone::panels::timeline::Timeline</name>
    <message>
        <source>Only this episode</source>
        <translation>只看这段经过</translation>
    </message>
    <message>
        <source>Keeps the timeline and the steps to the selected episode</source>
        <translation>时间线和单步执行都只限于选中的这段经过</translation>
    </message>
    <message>
        <source>Only this request</source>
        <translation>只看此请求</translation>
    </message>
    <message>
        <source>Keeps the timeline, the board and the steps to the selected request</source>
        <translation>时间线、数据板和单步执行都只限于所选请求</translation>
    </message>
    <message>
        <source>Compact</source>
        <translation>紧凑</translation>
    </message>
    <message>
        <source>The whole run: its faults, roles and answers (O)</source>
        <translation>整个运行：故障、角色和应答 (O)</translation>
    </message>
    <message>
        <source>The messages around the cursor (O)</source>
        <translation>光标附近的消息 (O)</translation>
    </message>
    <message>
        <source>Overview</source>
        <translation>总览</translation>
    </message>
    <message>
        <source>The log has no times: draws all steps equally wide</source>
        <translation>日志没有时间：每一步画得一样宽</translation>
    </message>
    <message>
        <source>Filter of the timeline</source>
        <translation>时间线筛选</translation>
    </message>
    <message>
        <source>Highlights matching events and dims the rest</source>
        <translation>突出符合问题的部分，其余变暗</translation>
    </message>
    <message>
        <source>Causal cone</source>
        <translation>因果锥</translation>
    </message>
    <message>
        <source>Highlights the causes and consequences of the selected event (C)</source>
        <translation>突出导致所选事件的一切，以及由它引出的一切(C)</translation>
    </message>
    <message>
        <source>%1 events · %2 kinds</source>
        <translation>%1 个事件 · %2 种</translation>
    </message>
    <message>
        <source>%1 of %2 events</source>
        <translation>%2 个事件中的 %1 个</translation>
    </message>
    <message>
        <source>searching, %1 %</source>
        <translation>正在搜索，%1 %</translation>
    </message>
    <message>
        <source>Show all</source>
        <translation>全部显示</translation>
    </message>
    <message>
        <source>Some messages, nodes or times are hidden or folded</source>
        <translation>部分消息、节点或时段已隐藏或折叠</translation>
    </message>
    <message>
        <source>Messages</source>
        <translation>消息</translation>
    </message>
    <message>
        <source>Clocks</source>
        <translation>时钟</translation>
    </message>
    <message>
        <source>Numbers the events in which a node sends or receives</source>
        <translation>给节点发送或接收消息的事件编号</translation>
    </message>
    <message>
        <source>No clocks</source>
        <translation>不显示时钟</translation>
    </message>
    <message>
        <source>Lamport clocks</source>
        <translation>Lamport 时钟</translation>
    </message>
    <message>
        <source>Vector clocks</source>
        <translation>向量时钟</translation>
    </message>
    <message>
        <source>Steps</source>
        <translation>步骤</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>Gives each event room for its words, and shrinks idle time</source>
        <translation>为每个事件留出写字的位置，并压缩空闲时间</translation>
    </message>
    <message>
        <source>Draws equal times equally wide</source>
        <translation>相等的时间画得一样宽</translation>
    </message>
    <message>
        <source>Filter…</source>
        <translation>筛选…</translation>
    </message>
</context>
<context>
    <name>lightcone::panels::topology::Legend</name>
    <message>
        <source>In the timeline: a message whose two ends are logged</source>
        <translation>时间线中：两端都有日志记录的消息</translation>
    </message>
    <message>
        <source>In the timeline: a message that is inferred, not logged</source>
        <translation>时间线中：推断出的消息，日志没有写明</translation>
    </message>
    <message>
        <source>In the timeline: a message whose cause is a guess. In the causal cone it is dotted.</source>
        <translation>时间线中：原因只是推测的消息。在因果锥中它是点线。</translation>
    </message>
    <message>
        <source>Legend</source>
        <translation>图例</translation>
    </message>
    <message>
        <source>A message on its way</source>
        <translation>途中的消息</translation>
    </message>
    <message>
        <source>Many requests: fresh, waiting, waiting for long</source>
        <translation>大量请求：刚发出、正在等待、等了很久</translation>
    </message>
    <message>
        <source>Their answers: served, refused</source>
        <translation>请求的结果：已处理、被拒绝</translation>
    </message>
    <message>
        <source>A lost message falls down</source>
        <translation>丢失的消息会落下</translation>
    </message>
    <message>
        <source>A message that a message rule holds back</source>
        <translation>被消息规则扣住的消息</translation>
    </message>
    <message>
        <source>A cut link</source>
        <translation>被切断的链路</translation>
    </message>
    <message>
        <source>A link that is slow or loses messages</source>
        <translation>变慢或丢消息的链路</translation>
    </message>
    <message>
        <source>A crashed node</source>
        <translation>已崩溃的节点</translation>
    </message>
    <message>
        <source>A paused node</source>
        <translation>已暂停的节点</translation>
    </message>
    <message>
        <source>What the text is about</source>
        <translation>文字所讲的对象</translation>
    </message>
    <message>
        <source>Hidden until you have answered the question</source>
        <translation>回答问题之前先遮住</translation>
    </message>
    <message>
        <source>A thick border: {}</source>
        <translation>粗边框：{}</translation>
    </message>
    <message>
        <source>The node&apos;s {}</source>
        <translation>节点的{}</translation>
    </message>
    <message>
        <source>The time until its timer fires</source>
        <translation>距定时器触发的时间</translation>
    </message>
    <message>
        <source>A client: what it asked last, and what it was told</source>
        <translation>客户端：它最近的请求，以及得到的回答</translation>
    </message>
    <message>
        <source>The way that data takes</source>
        <translation>数据经过的路线</translation>
    </message>
    <message>
        <source>A refusal</source>
        <translation>拒绝</translation>
    </message>
    <message>
        <source>A heartbeat</source>
        <translation>心跳</translation>
    </message>
    <message>
        <source>A partition. Drag a line between nodes to make one; a click on the wall heals it.</source>
        <translation>网络分区。在节点之间拖出一条线即可造成分区；点击这堵墙即可恢复。</translation>
    </message>
    <message>
        <source>A fault of its disk, or of its clock</source>
        <translation>磁盘故障或时钟故障</translation>
    </message>
</context>
<context>
    <name>lightcone::panels::topology::Topology</name>
    <message>
        <source>What the marks mean</source>
        <translation>各种标记的含义</translation>
    </message>
    <message>
        <source>Region %1</source>
        <translation>区域 %1</translation>
    </message>
    <message>
        <source>Cut off %1</source>
        <translation>隔离 %1</translation>
    </message>
    <message>
        <source>Connect %1 again</source>
        <translation>重新连通 %1</translation>
    </message>
    <message>
        <source>Crash all nodes in %1</source>
        <translation>让 %1 的所有节点崩溃</translation>
    </message>
    <message>
        <source>Restart all nodes in %1</source>
        <translation>重启 %1 的所有节点</translation>
    </message>
    <message>
        <source>Clients: %1</source>
        <translation>客户端：%1</translation>
    </message>
    <message>
        <source>%1 to %2, one way</source>
        <translation>到 %2 单程 %1</translation>
    </message>
    <message>
        <source>Show the whole picture</source>
        <translation>显示整幅画面</translation>
    </message>
    <message>
        <source>Send a request…</source>
        <translation>发送请求…</translation>
    </message>
    <message>
        <source>Set…</source>
        <translation>设置…</translation>
    </message>
    <message>
        <source>Heal both ways</source>
        <translation>恢复双向</translation>
    </message>
    <message>
        <source>Cut both ways</source>
        <translation>切断双向</translation>
    </message>
    <message>
        <source>Heal %1</source>
        <translation>恢复 %1</translation>
    </message>
    <message>
        <source>Cut %1</source>
        <translation>切断 %1</translation>
    </message>
    <message>
        <source>Delay…</source>
        <translation>延迟…</translation>
    </message>
    <message>
        <source>Delay the message</source>
        <translation>延迟这条消息</translation>
    </message>
    <message>
        <source>By how much:</source>
        <translation>延迟多少：</translation>
    </message>
    <message>
        <source>Go to where it was sent</source>
        <translation>转到发送它的地方</translation>
    </message>
    <message>
        <source>Link %1 – %2</source>
        <translation>链路 %1 – %2</translation>
    </message>
    <message>
        <source>Heal all links</source>
        <translation>恢复所有链路</translation>
    </message>
    <message>
        <source>Reset the nodes&apos; positions</source>
        <translation>节点恢复原来的排列</translation>
    </message>
    <message>
        <source>timer %1 at %2</source>
        <translation>定时器 %1，时刻 %2</translation>
    </message>
    <message>
        <source>disk: %1</source>
        <translation>磁盘：%1</translation>
    </message>
    <message>
        <source>%1 writes not yet durable</source>
        <translation>%1 次写入尚未落盘</translation>
    </message>
    <message>
        <source>&lt;b&gt;%1 – %2&lt;/b&gt;&lt;br&gt;Click cuts or heals it, with Shift one way only</source>
        <translation>&lt;b&gt;%1 – %2&lt;/b&gt;&lt;br&gt;单击切断或恢复，按住 Shift 则只作用于一个方向</translation>
    </message>
    <message>
        <source>held by a message rule</source>
        <translation>被消息规则扣留</translation>
    </message>
    <message>
        <source>arrives %1</source>
        <translation>到达于 %1</translation>
    </message>
    <message>
        <source>%1 clients</source>
        <translation>%1 个客户端</translation>
    </message>
    <message>
        <source>Topology</source>
        <translation>拓扑图</translation>
    </message>
    <message>
        <source>The nodes, their links and the messages under way. Tab selects the next node, Return opens its menu, Delete crashes it.</source>
        <translation>节点、它们之间的链路和途中的消息。Tab 在节点间移动，回车打开可对节点做的操作，Delete 让它崩溃。</translation>
    </message>
    <message>
        <source>Looking…</source>
        <translation>正在查找…</translation>
    </message>
    <message>
        <source>Open a run from the library</source>
        <translation>从资料库中打开一次运行</translation>
    </message>
    <message>
        <source>Nothing has happened yet</source>
        <translation>还没有发生任何事</translation>
    </message>
    <message>
        <source>Split the network</source>
        <translation>制造网络分区</translation>
    </message>
    <message>
        <source>Topology, selected: %1</source>
        <translation>拓扑，已选中：%1</translation>
    </message>
    <message>
        <source>No message passes this wall. A click heals all links.</source>
        <translation>任何消息都穿不过这堵墙。点击即可恢复所有链路。</translation>
    </message>
    <message>
        <source>Drag a line between the nodes to split the network</source>
        <translation>在节点之间拖出一条线，即可制造网络分区</translation>
    </message>
    <message>
        <source>Drag a line between the nodes</source>
        <translation>在节点之间拖出一条线</translation>
    </message>
    <message>
        <source>polled just now</source>
        <translation>刚刚轮询</translation>
    </message>
    <message>
        <source>polled %1 ago</source>
        <translation>轮询于 %1 前</translation>
    </message>
</context>
<context>
    <name>lightcone::window::CommandPalette</name>
    <message>
        <source>Do anything…</source>
        <translation>执行任何操作…</translation>
    </message>
    <message>
        <source>Command</source>
        <translation>命令</translation>
    </message>
    <message>
        <source>Commands</source>
        <translation>命令</translation>
    </message>
    <message>
        <source>No command and no lesson matches “%1”.</source>
        <translation>没有与“%1”匹配的命令或课程。</translation>
    </message>
</context>
<context>
    <name>lightcone::window::Pane</name>
    <message>
        <source>Show everything again (Esc)</source>
        <translation>恢复全部显示（Esc）</translation>
    </message>
    <message>
        <source>Fill the window</source>
        <translation>占满窗口</translation>
    </message>
    <message>
        <source>Panels</source>
        <translation>面板</translation>
    </message>
</context>
<context>
    <name>lightcone::window::RateSlider</name>
    <message>
        <source>The rate of the traffic</source>
        <translation>流量的速率</translation>
    </message>
    <message>
        <source>%1 requests/s</source>
        <translation>每秒 %1 个请求</translation>
    </message>
</context>
<context>
    <name>lightcone::window::RealShelf</name>
    <message>
        <source>Real programs</source>
        <translation>真实的程序</translation>
    </message>
    <message>
        <source>The unchanged programs on this machine, with all their messages.</source>
        <translation>在本机运行未经修改的程序，并显示它们的全部消息。</translation>
    </message>
    <message>
        <source>The real thing, beside its simulation</source>
        <translation>真实的系统，与它的模拟并排</translation>
    </message>
</context>
<context>
    <name>lightcone::window::RunHeading</name>
    <message>
        <source>Branches</source>
        <translation>分支</translation>
    </message>
    <message>
        <source>live</source>
        <translation>实时</translation>
    </message>
    <message>
        <source>live, only read</source>
        <translation>实时，只读</translation>
    </message>
    <message>
        <source>read from files</source>
        <translation>读自文件</translation>
    </message>
    <message>
        <source>simulated</source>
        <translation>模拟</translation>
    </message>
    <message>
        <source>recorded</source>
        <translation>记录</translation>
    </message>
    <message>
        <source>seed %1</source>
        <translation>种子 %1</translation>
    </message>
    <message numerus="yes">
        <source>%1 · %n nodes · %2</source>
        <translation>
            <numerusform>%1 · %n 个节点 · %2</numerusform>
        </translation>
    </message>
    <message>
        <source>No run is open</source>
        <translation>没有打开的运行</translation>
    </message>
    <message>
        <source>%1, %2 events</source>
        <translation>%1，%2 个事件</translation>
    </message>
</context>
<context>
    <name>lightcone::window::InjectedFaults</name>
    <message>
        <source>%1 (by %2)</source>
        <translation>%1（由 %2 注入）</translation>
    </message>
    <message>
        <source>Injected faults in force: %1</source>
        <translation>生效中的注入故障：%1</translation>
    </message>
    <message>
        <source>End %1</source>
        <translation>结束 %1</translation>
    </message>
    <message>
        <source>End all</source>
        <translation>全部结束</translation>
    </message>
    <message>
        <source>Only an operator can end them</source>
        <translation>只有操作员才能结束它们</translation>
    </message>
    <message>
        <source>Ending the faults…</source>
        <translation>正在结束故障…</translation>
    </message>
    <message>
        <source>Injected faults</source>
        <translation>注入的故障</translation>
    </message>
    <message>
        <source>Not all faults have ended: %1</source>
        <translation>部分故障未能结束：%1</translation>
    </message>
    <message>
        <source>These faults stay on the real nodes unless you end them:</source>
        <translation>如果不结束，这些故障会留在真实节点上：</translation>
    </message>
    <message>
        <source>Leave them</source>
        <translation>保留</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
</context>
<context>
    <name>lightcone::window::RunStatus</name>
    <message>
        <source>Following logs: later lines can change what is inferred</source>
        <translation>正在跟踪日志：后续的行可能改变推断结果</translation>
    </message>
    <message>
        <source>The steps of a node cannot be repeated. Only the status is read: no messages, no checks</source>
        <translation>无法重演某个节点的步骤。只读取状态：没有消息，也没有检查</translation>
    </message>
    <message>
        <source>The nodes hold %1, more than %2. Only their status is read: no messages, no checks</source>
        <translation>节点持有 %1，超过 %2。只读取状态：没有消息，也没有检查</translation>
    </message>
    <message>
        <source>This is the nodes&apos; status. Messages and checks follow</source>
        <translation>这是节点的当前状态。消息和检查随后显示</translation>
    </message>
    <message>
        <source>This is the nodes&apos; status. Messages and checks are %1 s behind</source>
        <translation>这是节点的当前状态。消息和检查落后 %1 秒</translation>
    </message>
    <message>
        <source>Faults act on the real nodes. Their states are large: only the first keys and the newest log entries are drawn</source>
        <translation>故障作用于真实节点。状态很大：只绘制最前面的键和最新的日志条目</translation>
    </message>
    <message>
        <source>To the end</source>
        <translation>到末尾</translation>
    </message>
    <message>
        <source>Parts that are not built yet: %1</source>
        <translation>尚未构建的部分：%1</translation>
    </message>
    <message>
        <source>event %1 of %2</source>
        <translation>事件 %1 / %2</translation>
    </message>
    <message>
        <source>Opening…</source>
        <translation>正在打开…</translation>
    </message>
    <message>
        <source>No run is open</source>
        <translation>没有打开的运行</translation>
    </message>
    <message>
        <source>%1 · alarms: %2</source>
        <translation>%1 · 告警：%2</translation>
    </message>
    <message>
        <source>Replaying the recorded part</source>
        <translation>正在重放记录的内容</translation>
    </message>
    <message>
        <source>Waiting for your answer</source>
        <translation>正在等待你的回答</translation>
    </message>
    <message>
        <source>Live: Lightcone only reads the members&apos; status</source>
        <translation>实时：Lightcone 只读取成员的状态</translation>
    </message>
    <message>
        <source>Live: faults act on the real nodes</source>
        <translation>实时：故障会作用于真实节点</translation>
    </message>
    <message>
        <source>Live: no node takes your faults</source>
        <translation>实时：没有节点接受你注入的故障</translation>
    </message>
    <message>
        <source>Requests and faults come from seed %1</source>
        <translation>请求和故障由种子 %1 决定</translation>
    </message>
    <message>
        <source>Read from files: nothing is running</source>
        <translation>读自文件：没有任何东西在运行</translation>
    </message>
    <message>
        <source>A recording: nothing is running</source>
        <translation>这是记录：没有任何节点在运行</translation>
    </message>
    <message>
        <source>A simulation: the real nodes are not touched</source>
        <translation>这是模拟：不会影响真实节点</translation>
    </message>
    <message>
        <source>Every run replays exactly from seed %1</source>
        <translation>每次运行都能由种子 %1 完全重现</translation>
    </message>
</context>
<context>
    <name>lightcone::window::SelectionPath</name>
    <message>
        <source>Back</source>
        <translation>返回</translation>
    </message>
    <message>
        <source>Leaves the selection (Esc)</source>
        <translation>退出当前选择 (Esc)</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 至 %2</translation>
    </message>
    <message>
        <source>incident</source>
        <translation>事故</translation>
    </message>
    <message>
        <source>incident at %1</source>
        <translation>%1 的事故</translation>
    </message>
    <message>
        <source>event %1</source>
        <translation>事件 %1</translation>
    </message>
    <message>
        <source>The whole run</source>
        <translation>整个运行</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>运行</translation>
    </message>
</context>
<context>
    <name>lightcone::window::StageFooter</name>
    <message>
        <source>Show less</source>
        <translation>只看要点</translation>
    </message>
    <message>
        <source>Show everything</source>
        <translation>显示全部</translation>
    </message>
</context>
<context>
    <name>lightcone::dialogs::general::SystemConsent</name>
    <message>
        <source>It starts %1 nodes on this computer, with %2</source>
        <translation>它会在这台计算机上启动 %1 个节点，使用 %2</translation>
    </message>
    <message>
        <source>This lesson runs on a real %1 for some seconds, and then tells what happened.</source>
        <translation>这一课会先在真实的 %1 上运行几秒钟，然后讲述发生了什么。</translation>
    </message>
    <message>
        <source>This scenario runs on a real %1. Start it only if you trust the file.</source>
        <translation>这个场景在真实的 %1 上运行。只有在你信任这个文件时才启动它。</translation>
    </message>
    <message>
        <source>%1 is not installed. To run this lesson here, install the package %2.</source>
        <translation>没有安装 %1。要在本机运行这一课，请安装软件包 %2。</translation>
    </message>
    <message>
        <source>A real system</source>
        <translation>真实系统</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Run it here</source>
        <translation>在本机运行</translation>
    </message>
    <message>
        <source>Show a recording</source>
        <translation>观看录制的运行</translation>
    </message>
</context>
<context>
    <name>lightcone::pages::compare::CompareChoice</name>
    <message>
        <source>With other settings:</source>
        <translation>使用其他设置：</translation>
    </message>
    <message>
        <source>Compare with</source>
        <translation>比较</translation>
    </message>
    <message>
        <source>Search branches and scenarios</source>
        <translation>搜索分支和场景</translation>
    </message>
    <message>
        <source>Settings of the scenario&apos;s cluster line; all others stay unchanged</source>
        <translation>场景的 cluster 行所接受的内容；其余保持原样</translation>
    </message>
    <message>
        <source>The same scenario with other settings</source>
        <translation>同一场景，使用其他设置</translation>
    </message>
    <message>
        <source>Branch: %1</source>
        <translation>分支：%1</translation>
    </message>
    <message>
        <source>Choose a file…</source>
        <translation>选择文件…</translation>
    </message>
    <message>
        <source>Compare</source>
        <translation>比较</translation>
    </message>
    <message>
        <source>Runs (*.scenario *.lightcone);;All files (*)</source>
        <translation>运行 (*.scenario *.lightcone);;所有文件 (*)</translation>
    </message>
</context>
<context>
    <name>lightcone::pages::compare::CompareCharts</name>
    <message>
        <source>Both runs</source>
        <translation>两次运行</translation>
    </message>
    <message>
        <source>solid (left): %1 · dashed (right): %2</source>
        <translation>实线（左）：%1 · 虚线（右）：%2</translation>
    </message>
    <message>
        <source>Log</source>
        <translation>对数</translation>
    </message>
    <message>
        <source>Uses a logarithmic scale (L)</source>
        <translation>使用对数刻度 (L)</translation>
    </message>
    <message>
        <source>What differs</source>
        <translation>差异</translation>
    </message>
    <message>
        <source>first different event</source>
        <translation>第一个不同的事件</translation>
    </message>
    <message>
        <source>in %1 places</source>
        <translation>%1 处不同</translation>
    </message>
</context>
<context>
    <name>lightcone::pages::compare::CompareColumn</name>
    <message>
        <source>no success for</source>
        <translation>无一成功的时长</translation>
    </message>
    <message>
        <source>succeeded</source>
        <translation>成功</translation>
    </message>
    <message>
        <source>0 s</source>
        <translation>0 s</translation>
    </message>
    <message>
        <source>FROM THE FORK, FOR %1</source>
        <translation>从分叉起的 %1</translation>
    </message>
    <message>
        <source>EACH RUN AS A WHOLE</source>
        <translation>各自的整次运行</translation>
    </message>
    <message>
        <source>FROM %1, FOR %2</source>
        <translation>从 %1 起的 %2</translation>
    </message>
    <message>
        <source>FROM THE START, FOR %1</source>
        <translation>从开始起的 %1</translation>
    </message>
    <message>
        <source>no answers for</source>
        <translation>无应答时长</translation>
    </message>
    <message>
        <source>answered</source>
        <translation>已应答</translation>
    </message>
    <message>
        <source>slowest 1 %</source>
        <translation>最慢的 1 %</translation>
    </message>
    <message>
        <source>elections won</source>
        <translation>赢得的选举</translation>
    </message>
    <message>
        <source>checks</source>
        <translation>检查</translation>
    </message>
    <message>
        <source>%1 broken</source>
        <translation>%1 项被违反</translation>
    </message>
    <message>
        <source>%1 suspect</source>
        <translation>%1 项可疑</translation>
    </message>
    <message numerus="yes">
        <source>%n hold</source>
        <translation>
            <numerusform>%n 项成立</numerusform>
        </translation>
    </message>
    <message>
        <source>not judged</source>
        <translation>未判定</translation>
    </message>
    <message>
        <source>ONLY AS IT WAS</source>
        <translation>仅在原运行中</translation>
    </message>
    <message>
        <source>ONLY IN THE WHAT-IF</source>
        <translation>仅在假设中</translation>
    </message>
    <message>
        <source>ONLY IN “%1”</source>
        <translation>仅在“%1”中</translation>
    </message>
    <message>
        <source>No episode differs.</source>
        <translation>发生的事情没有不同。</translation>
    </message>
    <message>
        <source>IN BOTH</source>
        <translation>两者都有</translation>
    </message>
    <message>
        <source>In “%1” at %2: %3</source>
        <translation>在“%1”中发生于 %2：%3</translation>
    </message>
    <message>
        <source>In “%1” at %2.</source>
        <translation>在“%1”中发生于 %2。</translation>
    </message>
    <message>
        <source>NO LONGER APPLIES</source>
        <translation>不再适用</translation>
    </message>
    <message>
        <source>and %1 more</source>
        <translation>还有 %1 个</translation>
    </message>
    <message>
        <source>WHERE THEY PART</source>
        <translation>分歧之处</translation>
    </message>
</context>
<context>
    <name>lightcone::window::CompareCommands</name>
    <message>
        <source>expected a setting such as seed=7, found &apos;%1&apos;</source>
        <translation>应为 seed=7 这样的设置，却是“%1”</translation>
    </message>
    <message>
        <source>Timeline</source>
        <translation>时间线</translation>
    </message>
    <message>
        <source>&amp;Compare with…</source>
        <translation>比较(&amp;C)…</translation>
    </message>
    <message>
        <source>Brea&amp;k it</source>
        <translation>弄坏它(&amp;K)</translation>
    </message>
    <message>
        <source>The open run has no mistake to show.</source>
        <translation>当前运行不是带有已知错误的课程。</translation>
    </message>
    <message>
        <source>Which mistake?</source>
        <translation>要看哪个错误？</translation>
    </message>
    <message>
        <source>Correct</source>
        <translation>正确</translation>
    </message>
    <message>
        <source>With the mistake</source>
        <translation>带有错误</translation>
    </message>
    <message>
        <source>The upper run is correct. The lower run makes this mistake: %1</source>
        <translation>上面的运行是正确的。下面的运行犯了这个错误：%1</translation>
    </message>
    <message>
        <source>Real</source>
        <translation>真实</translation>
    </message>
    <message>
        <source>Simulated</source>
        <translation>模拟</translation>
    </message>
    <message>
        <source>Above the real system, below the same story in the simulator. Nodes and times differ, but the messages follow the same rules.</source>
        <translation>上面是真实系统，下面是模拟器里的同一个故事。节点和时间不同，但消息遵循同样的规则。</translation>
    </message>
    <message>
        <source>No action of this run made it happen.</source>
        <translation>它不是本次运行中的某个操作造成的。</translation>
    </message>
    <message>
        <source>Only a simulation can be run again without it.</source>
        <translation>只有模拟才能去掉它再运行一次。</translation>
    </message>
    <message>
        <source>What if not?</source>
        <translation>如果没有呢？</translation>
    </message>
    <message>
        <source>As it was</source>
        <translation>原运行</translation>
    </message>
    <message>
        <source>What if</source>
        <translation>假设</translation>
    </message>
    <message>
        <source>the what-if</source>
        <translation>假设</translation>
    </message>
    <message>
        <source>without %1</source>
        <translation>没有 %1</translation>
    </message>
    <message>
        <source>The branch from which it forks has been undone or removed.</source>
        <translation>它所分叉自的分支已被撤销或删除。</translation>
    </message>
    <message>
        <source>As written</source>
        <translation>按场景原样</translation>
    </message>
    <message>
        <source>“%1” and “%2”</source>
        <translation>“%1”与“%2”</translation>
    </message>
    <message>
        <source>Running %1…</source>
        <translation>正在运行 %1…</translation>
    </message>
    <message>
        <source>Compare with</source>
        <translation>比较</translation>
    </message>
</context>
<context>
    <name>lightcone::pages::compare::CompareOverview</name>
    <message>
        <source>A double click shows the messages. The wheel zooms both runs.</source>
        <translation>双击可查看消息。滚轮同时缩放两次运行。</translation>
    </message>
</context>
<context>
    <name>lightcone::pages::compare::ComparePage</name>
    <message>
        <source>Try both with many seeds</source>
        <translation>用多个种子试验两者</translation>
    </message>
    <message>
        <source>Overview</source>
        <translation>概览</translation>
    </message>
    <message>
        <source>Nodes, board</source>
        <translation>节点、看板</translation>
    </message>
    <message>
        <source>Messages</source>
        <translation>消息</translation>
    </message>
    <message>
        <source>Charts</source>
        <translation>图表</translation>
    </message>
    <message>
        <source>Keep the what-if</source>
        <translation>保留这个假设</translation>
    </message>
    <message>
        <source>Makes it a branch of this run, and goes there</source>
        <translation>把它变成本次运行的一个分支，并切换过去</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Go back</source>
        <translation>返回</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Step back</source>
        <translation>后退一步</translation>
    </message>
    <message>
        <source>Step</source>
        <translation>前进一步</translation>
    </message>
    <message>
        <source>Speed</source>
        <translation>速度</translation>
    </message>
    <message>
        <source>The moment that both runs show</source>
        <translation>两次运行所处的时刻</translation>
    </message>
    <message>
        <source>aligned by time</source>
        <translation>按时间对齐</translation>
    </message>
    <message>
        <source>aligned by event</source>
        <translation>按事件对齐</translation>
    </message>
    <message>
        <source>Whether both runs are shown at the same moment or after the same number of events</source>
        <translation>两次运行显示在同一时刻，还是在同样多的事件之后</translation>
    </message>
    <message>
        <source>How the runs are aligned</source>
        <translation>运行如何对齐</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>暂停</translation>
    </message>
    <message>
        <source>Play</source>
        <translation>播放</translation>
    </message>
    <message>
        <source>Both runs at %1</source>
        <translation>两次运行均在 %1</translation>
    </message>
    <message>
        <source>Both runs after event %1</source>
        <translation>两次运行均在事件 %1 之后</translation>
    </message>
</context>
<context>
    <name>lightcone::pages::compare::CompareSide</name>
    <message>
        <source>Overview of %1</source>
        <translation>%1 的概览</translation>
    </message>
    <message>
        <source>Timeline of %1</source>
        <translation>%1 的时间线</translation>
    </message>
</context>
<context>
    <name>lightcone::pages::compare::CompareWords</name>
    <message>
        <source>This is one seed, so chance may decide it. “What if…” tries many.</source>
        <translation>这只是一个种子，结果可能出于偶然。“如果…”会试验多个种子。</translation>
    </message>
    <message>
        <source>What if you had not crashed %1?</source>
        <translation>如果你没有让 %1 崩溃会怎样？</translation>
    </message>
    <message>
        <source>What if you had not paused %1?</source>
        <translation>如果你没有暂停 %1 会怎样？</translation>
    </message>
    <message>
        <source>What if you had not cut off %1?</source>
        <translation>如果你没有隔离 %1 会怎样？</translation>
    </message>
    <message>
        <source>What if you had not cut %1 from %2?</source>
        <translation>如果你没有切断 %1 与 %2 会怎样？</translation>
    </message>
    <message>
        <source>What if you had not split the network?</source>
        <translation>如果你没有让网络分区会怎样？</translation>
    </message>
    <message>
        <source>What if you had left out “%1”?</source>
        <translation>如果没有“%1”会怎样？</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes</source>
        <translation>
            <numerusform>%n 个节点</numerusform>
        </translation>
    </message>
    <message>
        <source>real</source>
        <translation>真实</translation>
    </message>
    <message>
        <source>seed %1</source>
        <translation>种子 %1</translation>
    </message>
    <message>
        <source>Given differently: %1</source>
        <translation>设置不同：%1</translation>
    </message>
    <message>
        <source>No event differs.</source>
        <translation>没有不同的事件。</translation>
    </message>
    <message>
        <source>The runs have no time in common, so each is measured whole.</source>
        <translation>两次运行没有共同的时间段，因此各自整体测量。</translation>
    </message>
    <message>
        <source>“%1” had ended at %2, and was simulated up to %3.</source>
        <translation>“%1”原本在 %2 结束，已继续模拟到 %3。</translation>
    </message>
    <message>
        <source>“%1” cannot go on after %2, so the rest of “%3” is left out.</source>
        <translation>“%1”在 %2 之后无法继续，因此略去“%3”的其余部分。</translation>
    </message>
    <message>
        <source>Broken check: %1. %2 (%3)</source>
        <translation>被破坏的检查：%1。%2（%3）</translation>
    </message>
    <message>
        <source>What happened at %1: %2</source>
        <translation>%1 时发生的事：%2</translation>
    </message>
    <message>
        <source>Broken after that: %1</source>
        <translation>随后也被破坏的检查：%1</translation>
    </message>
    <message>
        <source>no further event</source>
        <translation>没有更多事件</translation>
    </message>
    <message>
        <source>First different leader</source>
        <translation>第一个不同的领导者</translation>
    </message>
    <message>
        <source>First different answer</source>
        <translation>第一个不同的应答</translation>
    </message>
    <message>
        <source>First different outcome</source>
        <translation>第一个不同的结果</translation>
    </message>
    <message>
        <source>First broken check</source>
        <translation>第一项被破坏的检查</translation>
    </message>
    <message>
        <source>does not happen up to %1</source>
        <translation>到 %1 为止未发生</translation>
    </message>
    <message>
        <source>%1 %2 becomes %3</source>
        <translation>%1 %2 成为%3</translation>
    </message>
</context>
<context>
    <name>lightcone::window::Desktop</name>
    <message>
        <source>%1 cannot be written as a picture: its name must end in .png, .pdf or .svg.</source>
        <translation>无法写成图片 %1：文件名须以 .png、.pdf 或 .svg 结尾。</translation>
    </message>
    <message>
        <source>The pictures of a protocol have mistakes</source>
        <translation>协议的图示中有错误</translation>
    </message>
    <message>
        <source>A protocol was not loaded</source>
        <translation>有协议未能加载</translation>
    </message>
</context>
<context>
    <name>lightcone::pages::compare::DifferencesModel</name>
    <message>
        <source>difference</source>
        <translation>差值</translation>
    </message>
    <message>
        <source>Nothing differs</source>
        <translation>没有差异</translation>
    </message>
    <message>
        <source>What differs</source>
        <translation>差异</translation>
    </message>
    <message>
        <source>Measuring…</source>
        <translation>正在测量…</translation>
    </message>
</context>
<context>
    <name>lightcone::window::KeySheet</name>
    <message>
        <source>Keyboard</source>
        <translation>键盘</translation>
    </message>
    <message>
        <source>In the timeline</source>
        <translation>在时间线中</translation>
    </message>
    <message>
        <source>One event backward or forward</source>
        <translation>后退或前进一个事件</translation>
    </message>
    <message>
        <source>Wheel</source>
        <translation>滚轮</translation>
    </message>
    <message>
        <source>Zoom at the pointer</source>
        <translation>以指针为中心缩放</translation>
    </message>
    <message>
        <source>In the events and in flight</source>
        <translation>在事件和在途列表中</translation>
    </message>
    <message>
        <source>One line up or down</source>
        <translation>上移或下移一行</translation>
    </message>
    <message>
        <source>In flight: make this the next event</source>
        <translation>在途：接下来就发生它</translation>
    </message>
    <message>
        <source>One lane per client, or one for all</source>
        <translation>每个客户端一条泳道，或全部共用一条</translation>
    </message>
    <message>
        <source>On the start page</source>
        <translation>在起始页</translation>
    </message>
    <message>
        <source>Search the lessons</source>
        <translation>搜索课程</translation>
    </message>
    <message>
        <source>Choose and open a lesson</source>
        <translation>选择并打开一课</translation>
    </message>
    <message>
        <source>Clear the search, or leave the page</source>
        <translation>清除搜索，或离开本页</translation>
    </message>
    <message>
        <source>In a lesson</source>
        <translation>在课程中</translation>
    </message>
    <message>
        <source>Go on</source>
        <translation>继续</translation>
    </message>
    <message>
        <source>Go back</source>
        <translation>返回</translation>
    </message>
    <message>
        <source>Answer a question</source>
        <translation>回答问题</translation>
    </message>
    <message>
        <source>On the nodes and their board</source>
        <translation>在节点和它们的图板上</translation>
    </message>
    <message>
        <source>Select the next or previous node</source>
        <translation>选择下一个或上一个节点</translation>
    </message>
    <message>
        <source>Open the menu of the selected node</source>
        <translation>打开所选节点的菜单</translation>
    </message>
    <message>
        <source>Crash the selected node</source>
        <translation>让所选节点崩溃</translation>
    </message>
    <message>
        <source>The next board</source>
        <translation>下一块图板</translation>
    </message>
    <message>
        <source>Zoom in or out</source>
        <translation>放大或缩小</translation>
    </message>
    <message>
        <source>Zoom to fit</source>
        <translation>缩放到合适大小</translation>
    </message>
    <message>
        <source>What the marks mean</source>
        <translation>各种标记的含义</translation>
    </message>
    <message>
        <source>Select nothing</source>
        <translation>取消选择</translation>
    </message>
    <message>
        <source>The same among the events of the selected node</source>
        <translation>同上，但只在所选节点的事件之间</translation>
    </message>
    <message>
        <source>Select the lane above or below</source>
        <translation>选择上一条或下一条泳道</translation>
    </message>
    <message>
        <source>The first or last event</source>
        <translation>第一个或最后一个事件</translation>
    </message>
    <message>
        <source>Scroll by a page</source>
        <translation>滚动一页</translation>
    </message>
    <message>
        <source>Causal cone</source>
        <translation>因果锥</translation>
    </message>
    <message>
        <source>End an arrow at the selected event, or give it up</source>
        <translation>让箭头止于所选事件，或放弃箭头</translation>
    </message>
    <message>
        <source>On the strip of faults</source>
        <translation>在故障条上</translation>
    </message>
    <message>
        <source>Select a fault, or none</source>
        <translation>选择一个故障，或取消选择</translation>
    </message>
    <message>
        <source>Move the fault, or else the cursor</source>
        <translation>移动故障；未选故障时移动光标</translation>
    </message>
    <message>
        <source>Move the start of the fault or the range</source>
        <translation>移动故障或时间段的起点</translation>
    </message>
    <message>
        <source>Move the end of the fault or the range</source>
        <translation>移动故障或时间段的终点</translation>
    </message>
    <message>
        <source>Give the fault to another node</source>
        <translation>把故障转给另一个节点</translation>
    </message>
    <message>
        <source>A new crash; with Shift a pause; Ctrl+Ins isolates</source>
        <translation>新建崩溃；加 Shift 为暂停；Ctrl+Ins 为隔离</translation>
    </message>
    <message>
        <source>Delete the fault</source>
        <translation>删除故障</translation>
    </message>
    <message>
        <source>Keep the change, or cancel it</source>
        <translation>保留或取消修改</translation>
    </message>
    <message>
        <source>On a watched condition</source>
        <translation>在被监视的条件上</translation>
    </message>
    <message>
        <source>The previous or next time that it holds</source>
        <translation>它上一次或下一次成立的时刻</translation>
    </message>
    <message>
        <source>Stop watching</source>
        <translation>停止监视</translation>
    </message>
    <message>
        <source>Copy the line</source>
        <translation>复制整行</translation>
    </message>
    <message>
        <source>In a query: complete the word</source>
        <translation>在查询中：补全单词</translation>
    </message>
    <message>
        <source>In the charts</source>
        <translation>在图表中</translation>
    </message>
    <message>
        <source>Choose a moment, and go there</source>
        <translation>选择一个时刻并跳转过去</translation>
    </message>
    <message>
        <source>Logarithmic scale</source>
        <translation>对数刻度</translation>
    </message>
    <message>
        <source>The time that the timeline shows, or the whole run</source>
        <translation>时间线所显示的时段，或整个运行</translation>
    </message>
    <message>
        <source>In a comparison</source>
        <translation>在比较中</translation>
    </message>
    <message>
        <source>Play or pause both runs</source>
        <translation>播放或暂停两个运行</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>In the manual</source>
        <translation>在手册中</translation>
    </message>
    <message>
        <source>Overview or messages</source>
        <translation>概览或消息</translation>
    </message>
</context>
<context>
    <name>lightcone::dialogs::general::LinkDialog</name>
    <message>
        <source>Only in this direction</source>
        <translation>仅此方向</translation>
    </message>
    <message>
        <source>Slow link</source>
        <translation>慢速链路</translation>
    </message>
    <message>
        <source>Every link</source>
        <translation>所有链路</translation>
    </message>
    <message>
        <source>From</source>
        <translation>从</translation>
    </message>
    <message>
        <source>To</source>
        <translation>到</translation>
    </message>
    <message>
        <source>Latency</source>
        <translation>延迟</translation>
    </message>
    <message>
        <source>Loss</source>
        <translation>丢包</translation>
    </message>
    <message>
        <source>Duplicates</source>
        <translation>重复</translation>
    </message>
    <message>
        <source>Reordering</source>
        <translation>乱序</translation>
    </message>
    <message>
        <source>Change the link</source>
        <translation>更改链路</translation>
    </message>
    <message>
        <source>A time such as 50ms, or a range such as 10ms..80ms</source>
        <translation>一个时间，例如 50ms；或一个范围，例如 10ms..80ms</translation>
    </message>
</context>
<context>
    <name>lightcone::pages::experiment::DesignForm</name>
    <message>
        <source>VARY</source>
        <translation>改变</translation>
    </message>
    <message>
        <source>AND</source>
        <translation>以及</translation>
    </message>
    <message>
        <source>First setting</source>
        <translation>第一项设置</translation>
    </message>
    <message>
        <source>Second setting</source>
        <translation>第二项设置</translation>
    </message>
    <message>
        <source>nothing</source>
        <translation>无</translation>
    </message>
    <message>
        <source>Values, with commas between them</source>
        <translation>取值，用逗号分隔</translation>
    </message>
    <message>
        <source>MEASURE</source>
        <translation>测量</translation>
    </message>
    <message>
        <source>Measure</source>
        <translation>指标</translation>
    </message>
    <message>
        <source>A query, such as all(up)</source>
        <translation>一个查询，例如 all(up)</translation>
    </message>
    <message>
        <source>IN EACH RUN</source>
        <translation>每次运行中</translation>
    </message>
    <message>
        <source>Add a crash</source>
        <translation>加入一次崩溃</translation>
    </message>
    <message>
        <source>the %1</source>
        <translation>%1</translation>
    </message>
    <message>
        <source>that node</source>
        <translation>该节点</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>then</source>
        <translation>然后</translation>
    </message>
    <message>
        <source>the fork: each run gets its own seed</source>
        <translation>分叉：每次运行使用各自的种子</translation>
    </message>
    <message>
        <source>wait until %1</source>
        <translation>等到 %1</translation>
    </message>
    <message>
        <source>%1 (in one half of the runs)</source>
        <translation>%1（在一半运行中）</translation>
    </message>
    <message>
        <source>%1 (in the other half)</source>
        <translation>%1（在另一半运行中）</translation>
    </message>
    <message>
        <source>%1 (if %2)</source>
        <translation>%1（当 %2）</translation>
    </message>
    <message>
        <source>the end</source>
        <translation>结束</translation>
    </message>
</context>
<context>
    <name>lightcone::pages::experiment::RemedyPage</name>
    <message>
        <source>What would have helped?</source>
        <translation>怎样做会有帮助？</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Open this run</source>
        <translation>打开这次运行</translation>
    </message>
</context>
<context>
    <name>lightcone::pages::experiment::RunStory</name>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
</context>
<context>
    <name>lightcone::pages::experiment::ExperimentPage</name>
    <message>
        <source>Save…</source>
        <translation>保存…</translation>
    </message>
    <message>
        <source>Export…</source>
        <translation>导出…</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Curve</source>
        <translation>曲线</translation>
    </message>
    <message>
        <source>Distribution</source>
        <translation>分布</translation>
    </message>
    <message>
        <source>Table</source>
        <translation>表格</translation>
    </message>
    <message>
        <source>Open this run</source>
        <translation>打开这次运行</translation>
    </message>
    <message>
        <source>What if not?</source>
        <translation>如果没有呢？</translation>
    </message>
    <message>
        <source>What if…</source>
        <translation>如果…</translation>
    </message>
    <message>
        <source>A row selects its worst run</source>
        <translation>点击一行可选中其最差的运行</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>Continue</source>
        <translation>继续</translation>
    </message>
    <message>
        <source>More seeds</source>
        <translation>更多种子</translation>
    </message>
    <message>
        <source>Starting…</source>
        <translation>正在开始…</translation>
    </message>
    <message>
        <source>%1 of %2 runs…</source>
        <translation>已运行 %1 次，共 %2 次…</translation>
    </message>
    <message>
        <source>Click a dot to see its run.</source>
        <translation>点击一个点，查看那次运行。</translation>
    </message>
    <message>
        <source>The worst run. %1</source>
        <translation>最差的运行。%1</translation>
    </message>
    <message>
        <source>Go on with %1</source>
        <translation>用 %1 继续</translation>
    </message>
    <message>
        <source>The name must end in .html, .svg, .png, .pdf, .csv, .json or .scenario.</source>
        <translation>文件名必须以 .html、.svg、.png、.pdf、.csv、.json 或 .scenario 结尾。</translation>
    </message>
</context>
<context>
    <name>lightcone::window::ExperimentCommands</name>
    <message>
        <source>Run</source>
        <translation>运行</translation>
    </message>
    <message>
        <source>What if…</source>
        <translation>如果…</translation>
    </message>
    <message>
        <source>Back to the experiment</source>
        <translation>返回实验</translation>
    </message>
    <message>
        <source>Experiments</source>
        <translation>实验</translation>
    </message>
    <message>
        <source>Which setting is best, and how sure is that?</source>
        <translation>哪种设置最好？有多大把握？</translation>
    </message>
    <message>
        <source>Only a simulation can be run again with other settings.</source>
        <translation>只有模拟才能换用其他设置重新运行。</translation>
    </message>
    <message>
        <source>Preparing the experiment…</source>
        <translation>正在准备实验…</translation>
    </message>
    <message>
        <source>Starting the run…</source>
        <translation>正在启动运行…</translation>
    </message>
    <message>
        <source>The run cannot start</source>
        <translation>运行无法启动</translation>
    </message>
    <message>
        <source>%1. Shift+F4 returns to the experiment.</source>
        <translation>%1。按 Shift+F4 返回实验。</translation>
    </message>
    <message>
        <source>Export the result</source>
        <translation>导出结果</translation>
    </message>
    <message>
        <source>Save the experiment</source>
        <translation>保存实验</translation>
    </message>
    <message>
        <source>Scenarios (*.scenario)</source>
        <translation>场景 (*.scenario)</translation>
    </message>
    <message>
        <source>Report (*.html);;Chart (*.svg);;Chart (*.png);;Chart (*.pdf);;Runs (*.csv);;Runs (*.json)</source>
        <translation>报告 (*.html);;图表 (*.svg);;图表 (*.png);;图表 (*.pdf);;各次运行 (*.csv);;各次运行 (*.json)</translation>
    </message>
</context>
<context>
    <name>lightcone::window::FaultCommands</name>
    <message>
        <source>the selected node</source>
        <translation>所选节点</translation>
    </message>
    <message>
        <source>1 event</source>
        <translation>1 个事件</translation>
    </message>
    <message>
        <source>%1 events</source>
        <translation>%1 个事件</translation>
    </message>
    <message>
        <source>Your last action is undone. Redo brings it back.</source>
        <translation>已撤销你的上一个操作。重做可以恢复它。</translation>
    </message>
    <message>
        <source>Select a node first.</source>
        <translation>请先选择一个节点。</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>启动</translation>
    </message>
    <message>
        <source>Start %1</source>
        <translation>启动 %1</translation>
    </message>
    <message>
        <source>Restart</source>
        <translation>重启</translation>
    </message>
    <message>
        <source>Crash</source>
        <translation>崩溃</translation>
    </message>
    <message>
        <source>Resume node</source>
        <translation>恢复节点</translation>
    </message>
    <message>
        <source>Pause node</source>
        <translation>暂停节点</translation>
    </message>
    <message>
        <source>Restart %1 from its disk</source>
        <translation>让 %1 从磁盘重启</translation>
    </message>
    <message>
        <source>Crash %1</source>
        <translation>让 %1 崩溃</translation>
    </message>
    <message>
        <source>Resume %1</source>
        <translation>让 %1 继续运行</translation>
    </message>
    <message>
        <source>Pause %1</source>
        <translation>暂停 %1</translation>
    </message>
    <message>
        <source>The disk of %1</source>
        <translation>%1 的磁盘</translation>
    </message>
    <message>
        <source>slow=10 (times slower), full, forgets=3 (writes that a crash takes) or ok:</source>
        <translation>slow=10（慢多少倍）、full（已满）、forgets=3（崩溃时丢失的写入数）或 ok（正常）：</translation>
    </message>
    <message>
        <source>Send a request to %1</source>
        <translation>向 %1 发送请求</translation>
    </message>
    <message>
        <source>Send a request from %1</source>
        <translation>从 %1 发送请求</translation>
    </message>
    <message>
        <source>The client finds the node to ask:</source>
        <translation>客户端会自己找到该问的节点：</translation>
    </message>
    <message>
        <source>Only this node is asked:</source>
        <translation>只询问这个节点：</translation>
    </message>
    <message>
        <source>Skew the clock of %1</source>
        <translation>调偏 %1 的时钟</translation>
    </message>
    <message>
        <source>How far ahead of the run&apos;s time, such as 50ms or -1s:</source>
        <translation>比运行时间快多少，例如 50ms 或 -1s:</translation>
    </message>
    <message>
        <source>Run a line of the scenario language</source>
        <translation>执行一行场景语言</translation>
    </message>
    <message>
        <source>Such as: cut n1 -&gt; n2 · rule hold Vote from n3 · request put x 1</source>
        <translation>例如：cut n1 -&gt; n2 · rule hold Vote from n3 · request put x 1</translation>
    </message>
    <message>
        <source>Faults</source>
        <translation>故障</translation>
    </message>
    <message>
        <source>Partition</source>
        <translation>网络分区</translation>
    </message>
    <message>
        <source>Isolate</source>
        <translation>隔离</translation>
    </message>
    <message>
        <source>Slow link</source>
        <translation>慢速链路</translation>
    </message>
    <message>
        <source>Slow or lossy links stay. Heal again to restore them too.</source>
        <translation>变慢或丢包的链路保持不变。再恢复一次即可将它们也复原。</translation>
    </message>
    <message>
        <source>&amp;Repair all</source>
        <translation>全部修复(&amp;R)</translation>
    </message>
    <message>
        <source>Not all can be repaired. %1: %2</source>
        <translation>无法全部修复。%1：%2</translation>
    </message>
    <message>
        <source>No fault is known that could be repaired.</source>
        <translation>没有已知的可修复故障。</translation>
    </message>
    <message>
        <source>&amp;Heal all links</source>
        <translation>恢复所有链路(&amp;H)</translation>
    </message>
    <message>
        <source>Skew the &amp;clock of %1…</source>
        <translation>调偏 %1 的时钟(&amp;C)…</translation>
    </message>
    <message>
        <source>Slow down the disk of %1</source>
        <translation>让 %1 的磁盘变慢</translation>
    </message>
    <message>
        <source>Fill the disk of %1</source>
        <translation>占满 %1 的磁盘</translation>
    </message>
    <message>
        <source>Repair the disk of %1</source>
        <translation>让 %1 的磁盘恢复正常</translation>
    </message>
    <message>
        <source>Run a &amp;line of the scenario language…</source>
        <translation>执行一行场景语言(&amp;D)…</translation>
    </message>
    <message>
        <source>&amp;Undo</source>
        <translation>撤销(&amp;U)</translation>
    </message>
    <message>
        <source>&amp;Redo</source>
        <translation>重做(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Message rules…</source>
        <translation>消息规则(&amp;M)…</translation>
    </message>
    <message>
        <source>A program has its own clock and disk.</source>
        <translation>程序有自己的时钟和磁盘。</translation>
    </message>
    <message>
        <source>Crash %1: this ends its process</source>
        <translation>使 %1 崩溃：这会结束它的进程</translation>
    </message>
    <message>
        <source>Your last action is undone, with %1. Redo brings them back.</source>
        <translation>已撤销你的上一个操作，以及 %1。重做可以恢复它们。</translation>
    </message>
    <message>
        <source>Your last action is undone, with %1 and %2 of your notes. Redo brings them back, until you act again.</source>
        <translation>已撤销你的上一个操作，以及 %1和你的 %2 条笔记。在你再次操作之前，重做可以恢复它们。</translation>
    </message>
    <message>
        <source>Requests</source>
        <translation>请求</translation>
    </message>
    <message>
        <source>&amp;Traffic</source>
        <translation>流量(&amp;T)</translation>
    </message>
</context>
<context>
    <name>lightcone::window::Autosave</name>
    <message>
        <source>Saving in the background has failed, so a crash would lose unsaved work. %1</source>
        <translation>后台保存失败，程序一旦崩溃，未保存的工作就会丢失。%1</translation>
    </message>
</context>
<context>
    <name>lightcone::window::RecoveryDialog</name>
    <message>
        <source>The recording, with its notes</source>
        <translation>记录及其笔记</translation>
    </message>
    <message>
        <source>The run opens as it was read, with your notes.</source>
        <translation>运行将按读取时的样子打开，并带有你的笔记。</translation>
    </message>
    <message>
        <source>Save the recorded run</source>
        <translation>保存记录的运行</translation>
    </message>
    <message>
        <source>Recorded runs (*.lightcone)</source>
        <translation>记录的运行 (*.lightcone)</translation>
    </message>
    <message>
        <source>&amp;Recover</source>
        <translation>恢复(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Save as…</source>
        <translation>另存为(&amp;S)…</translation>
    </message>
    <message>
        <source>&amp;Discard</source>
        <translation>放弃(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Later</source>
        <translation>以后再说(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>关闭(&amp;C)</translation>
    </message>
    <message>
        <source>Recover unsaved work</source>
        <translation>恢复未保存的工作</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>运行</translation>
    </message>
    <message>
        <source>Last change</source>
        <translation>最后更改</translation>
    </message>
    <message>
        <source>Content</source>
        <translation>内容</translation>
    </message>
    <message>
        <source>Unsaved sessions</source>
        <translation>未保存的会话</translation>
    </message>
    <message>
        <source>Damaged</source>
        <translation>已损坏</translation>
    </message>
    <message>
        <source>Branches: %1</source>
        <translation>分支：%1</translation>
    </message>
    <message>
        <source>Only the scenario</source>
        <translation>只有场景</translation>
    </message>
    <message>
        <source>Unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>There is no unsaved work to recover.</source>
        <translation>没有可恢复的未保存工作。</translation>
    </message>
    <message>
        <source>Lightcone ended before this work was saved. You can also recover it later, under File ▸ Recover unsaved work.</source>
        <translation>Lightcone 在这些工作保存之前就结束了。你也可以以后通过“文件 ▸ 恢复未保存的工作”来恢复。</translation>
    </message>
    <message>
        <source>This copy is incomplete or was changed. You can save what is left of it, and repair it in a text editor.</source>
        <translation>这份副本不完整或已被改动。你可以保存剩下的内容，再用文本编辑器修复。</translation>
    </message>
    <message>
        <source>This run had real processes, and nothing is started here. Save its scenario, and open that file to run it again.</source>
        <translation>这次运行用的是真实进程，这里不会启动任何程序。请保存它的场景，再打开那个文件重新运行。</translation>
    </message>
    <message>
        <source>Lightcone ended while it opened this copy, and that may happen again. You can save the copy without opening it.</source>
        <translation>Lightcone 上次在打开这份副本时结束了，这可能再次发生。你可以不打开它，直接另存。</translation>
    </message>
    <message>
        <source>The session opens with its branches, actions and notes.</source>
        <translation>会话将连同它的分支、操作和笔记一起打开。</translation>
    </message>
    <message>
        <source>Recovering %1…</source>
        <translation>正在恢复 %1…</translation>
    </message>
    <message>
        <source>Cannot recover %1</source>
        <translation>无法恢复 %1</translation>
    </message>
    <message>
        <source>Save the session</source>
        <translation>保存会话</translation>
    </message>
    <message>
        <source>Scenarios (*.scenario)</source>
        <translation>场景 (*.scenario)</translation>
    </message>
    <message>
        <source>Saved as %1.</source>
        <translation>已保存为 %1。</translation>
    </message>
</context>
<context>
    <name>lightcone::window::FileCommands</name>
    <message>
        <source>%1 has changed on disk since this window opened or saved it. If you overwrite it, those changes are lost.</source>
        <translation>本窗口打开或保存 %1 之后，磁盘上的文件已被修改。如果覆盖它，这些修改将会丢失。</translation>
    </message>
    <message>
        <source>&amp;Overwrite</source>
        <translation>覆盖(&amp;O)</translation>
    </message>
    <message>
        <source>&amp;Save as…</source>
        <translation>另存为(&amp;S)…</translation>
    </message>
    <message>
        <source>Recover unsaved work…</source>
        <translation>恢复未保存的工作…</translation>
    </message>
    <message>
        <source>All files (*);;Scenarios (*.scenario);;Recorded runs (*.lightcone *.flight)</source>
        <translation>所有文件 (*);;场景 (*.scenario);;录制的运行 (*.lightcone *.flight)</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>打开</translation>
    </message>
    <message>
        <source>Opening %1…</source>
        <translation>正在打开 %1…</translation>
    </message>
    <message>
        <source>Cannot open %1</source>
        <translation>无法打开 %1</translation>
    </message>
    <message>
        <source>Scenarios (*.scenario)</source>
        <translation>场景 (*.scenario)</translation>
    </message>
    <message>
        <source>Saved as %1. It replays exactly this run.</source>
        <translation>已保存为 %1。它会原样重放这次运行。</translation>
    </message>
    <message>
        <source>Save the recorded run</source>
        <translation>保存记录的运行</translation>
    </message>
    <message>
        <source>Recorded runs (*.lightcone)</source>
        <translation>记录的运行 (*.lightcone)</translation>
    </message>
    <message>
        <source>Saving %1…</source>
        <translation>正在保存 %1…</translation>
    </message>
    <message>
        <source>Saved as %1.</source>
        <translation>已保存为 %1。</translation>
    </message>
    <message>
        <source>Unsaved changes</source>
        <translation>未保存的更改</translation>
    </message>
    <message>
        <source>Discard</source>
        <translation>放弃</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>File</source>
        <translation>文件</translation>
    </message>
    <message>
        <source>&amp;Open…</source>
        <translation>打开(&amp;O)…</translation>
    </message>
    <message>
        <source>Run it from the star&amp;t again</source>
        <translation>从头再运行一次(&amp;T)</translation>
    </message>
    <message>
        <source>Save the recor&amp;ded run…</source>
        <translation>保存记录的运行(&amp;D)…</translation>
    </message>
    <message>
        <source>None yet</source>
        <translation>还没有</translation>
    </message>
    <message>
        <source>Forget them</source>
        <translation>清除记录</translation>
    </message>
    <message>
        <source>A run of real nodes cannot be repeated. Save its recording?</source>
        <translation>真实节点的运行无法重现。要保存它的记录吗？</translation>
    </message>
    <message>
        <source>Save the recording…</source>
        <translation>保存记录…</translation>
    </message>
    <message>
        <source>Saved as %1. It causes the same faults at the same times.</source>
        <translation>已保存为 %1。它会在相同的时刻引发相同的故障。</translation>
    </message>
    <message>
        <source>Your changes to this recording are not saved. Save it?</source>
        <translation>对此记录的更改尚未保存。要保存吗？</translation>
    </message>
    <message>
        <source>&amp;Save the session</source>
        <translation>保存会话(&amp;S)</translation>
    </message>
    <message>
        <source>Save the session &amp;as…</source>
        <translation>会话另存为(&amp;A)…</translation>
    </message>
    <message>
        <source>Save the session</source>
        <translation>保存会话</translation>
    </message>
    <message>
        <source>This session needs more than the 1 MiB that a scenario can have: remove a branch, or save each as a recorded run.</source>
        <translation>此会话超过了场景的上限 1 MiB：请删除一个分支，或把每个分支另存为运行记录。</translation>
    </message>
    <message>
        <source>Saved as %1, with all branches.</source>
        <translation>已保存为 %1，包含所有分支。</translation>
    </message>
    <message>
        <source>Saved as %1. It causes the faults of this branch at the same times. Other branches can only be saved as recorded runs.</source>
        <translation>已保存为 %1。它会在相同的时刻引发此分支的故障。其他分支只能保存为运行记录。</translation>
    </message>
    <message>
        <source>Save the recorded run of the branch %1</source>
        <translation>保存分支 %1 的运行记录</translation>
    </message>
    <message>
        <source>Your actions, branches or notes are not saved. Save the session?</source>
        <translation>你的操作、分支或笔记尚未保存。要保存会话吗？</translation>
    </message>
</context>
<context>
    <name>lightcone::window::LiveCommands</name>
    <message>
        <source>Timeline</source>
        <translation>时间线</translation>
    </message>
    <message>
        <source>File</source>
        <translation>文件</translation>
    </message>
    <message>
        <source>&amp;Connect to nodes…</source>
        <translation>连接到节点(&amp;C)…</translation>
    </message>
    <message>
        <source>Start a real cluster &amp;here…</source>
        <translation>在本机启动真实集群(&amp;H)…</translation>
    </message>
    <message>
        <source>Continue as &amp;simulation</source>
        <translation>继续作为模拟(&amp;S)</translation>
    </message>
    <message>
        <source>Connecting to %1…</source>
        <translation>正在连接到 %1…</translation>
    </message>
    <message>
        <source>Cannot connect to %1</source>
        <translation>无法连接到 %1</translation>
    </message>
    <message>
        <source>Start a real cluster here</source>
        <translation>在本机启动真实集群</translation>
    </message>
    <message>
        <source>Making certificates and configurations…</source>
        <translation>正在生成证书和配置…</translation>
    </message>
    <message>
        <source>%1 ended: %2</source>
        <translation>%1 已结束：%2</translation>
    </message>
    <message>
        <source>it said nothing</source>
        <translation>它什么也没说</translation>
    </message>
    <message>
        <source>what if from event %1</source>
        <translation>从事件 %1 开始的假设</translation>
    </message>
    <message>
        <source>Cluster health…</source>
        <translation>集群健康状况…</translation>
    </message>
    <message>
        <source>These nodes run another version of the protocol, so this window cannot show their steps. You can see their status and send requests.</source>
        <translation>这些节点运行的是协议的另一个版本，本窗口无法显示它们的步骤。你仍可查看状态并发送请求。</translation>
    </message>
    <message>
        <source>The key %1 is encrypted. Its passphrase:</source>
        <translation>密钥 %1 已加密。请输入口令：</translation>
    </message>
    <message>
        <source>Passphrase</source>
        <translation>口令</translation>
    </message>
    <message>
        <source>That passphrase is wrong. Try again:</source>
        <translation>口令不正确，请重试：</translation>
    </message>
    <message>
        <source>Flight recorder…</source>
        <translation>飞行记录器…</translation>
    </message>
    <message>
        <source>Flight recorder</source>
        <translation>飞行记录器</translation>
    </message>
    <message>
        <source>Lightcone ended unexpectedly at %1, while it watched %2. Open what it had seen?</source>
        <translation>Lightcone 在观察 %2 时于 %1 意外退出。要打开它已记录的内容吗？</translation>
    </message>
    <message>
        <source>You can also open it later under File, Flight recorder.</source>
        <translation>也可以稍后在“文件”菜单的“飞行记录器”中打开。</translation>
    </message>
    <message>
        <source>it was killed</source>
        <translation>它被强制结束了</translation>
    </message>
    <message>
        <source>The program lightcone-node was not found, neither beside this program nor in PATH. If installer/run is still building, try again soon.</source>
        <translation>在本程序旁和 PATH 中都找不到 lightcone-node。如果 installer/run 仍在构建，请稍后再试。</translation>
    </message>
    <message>
        <source>Starting %1…</source>
        <translation>正在启动 %1…</translation>
    </message>
    <message>
        <source>The run cannot start</source>
        <translation>运行无法启动</translation>
    </message>
</context>
<context>
    <name>lightcone::window::MainWindow</name>
    <message>
        <source>%1, live — Lightcone</source>
        <translation>%1，实时 — Lightcone</translation>
    </message>
    <message>
        <source>%1, simulated — Lightcone</source>
        <translation>%1，模拟 — Lightcone</translation>
    </message>
</context>
<context>
    <name>lightcone::window::BranchCommands</name>
    <message>
        <source>Fork here</source>
        <translation>在此分叉</translation>
    </message>
    <message>
        <source>Name of the new branch after event %1:</source>
        <translation>新分支从事件 %1 之后开始。它的名称：</translation>
    </message>
    <message>
        <source>what if %1</source>
        <translation>假如 %1</translation>
    </message>
    <message>
        <source>Rename the branch</source>
        <translation>重命名分支</translation>
    </message>
    <message>
        <source>Its new name:</source>
        <translation>新名称：</translation>
    </message>
    <message>
        <source>Remove the branch</source>
        <translation>删除分支</translation>
    </message>
    <message>
        <source>Remove the branch %1 and all events that only it has?</source>
        <translation>删除分支 %1 以及只在其中发生的一切？</translation>
    </message>
    <message>
        <source>Timeline</source>
        <translation>时间线</translation>
    </message>
    <message>
        <source>Re&amp;name the branch…</source>
        <translation>重命名分支(&amp;N)…</translation>
    </message>
</context>
<context>
    <name>lightcone::window::ChartsPanel</name>
    <message>
        <source>Charts</source>
        <translation>图表</translation>
    </message>
    <message>
        <source>The run in &amp;charts</source>
        <translation>运行图表(&amp;C)</translation>
    </message>
</context>
<context>
    <name>lightcone::window::ChecksPanel</name>
    <message>
        <source>Checks</source>
        <translation>检查</translation>
    </message>
    <message>
        <source>Checks %1/%2</source>
        <translation>检查 %1/%2</translation>
    </message>
    <message>
        <source>%1, %2?</source>
        <translation>%1，%2 项未判</translation>
    </message>
</context>
<context>
    <name>lightcone::window::ClusterPanel</name>
    <message>
        <source>Topology</source>
        <translation>拓扑图</translation>
    </message>
    <message>
        <source>The algorithm</source>
        <translation>算法</translation>
    </message>
    <message>
        <source>The code of this rule is not on this machine.</source>
        <translation>本机没有这条规则的代码。</translation>
    </message>
    <message>
        <source>This run shows no algorithm here.</source>
        <translation>这次运行在此处不显示算法。</translation>
    </message>
</context>
<context>
    <name>lightcone::window::DetailsPanel</name>
    <message>
        <source>Details</source>
        <translation>详情</translation>
    </message>
</context>
<context>
    <name>lightcone::window::EventsPanel</name>
    <message>
        <source>Events</source>
        <translation>事件</translation>
    </message>
</context>
<context>
    <name>lightcone::window::ExportCommands</name>
    <message>
        <source>Written to %1.</source>
        <translation>已写入 %1。</translation>
    </message>
    <message>
        <source>&amp;Export…</source>
        <translation>导出(&amp;E)…</translation>
    </message>
    <message>
        <source>All charts</source>
        <translation>全部图表</translation>
    </message>
    <message>
        <source>This chart was closed.</source>
        <translation>此图表已关闭。</translation>
    </message>
</context>
<context>
    <name>lightcone::window::FlightsPanel</name>
    <message>
        <source>In flight</source>
        <translation>在途</translation>
    </message>
    <message>
        <source>In flight %1</source>
        <translation>在途 %1</translation>
    </message>
</context>
<context>
    <name>lightcone::window::HappenedPanel</name>
    <message>
        <source>What happened</source>
        <translation>发生了什么</translation>
    </message>
</context>
<context>
    <name>lightcone::window::HelpCommands</name>
    <message>
        <source>About Lightcone</source>
        <translation>关于 Lightcone</translation>
    </message>
    <message>
        <source>&lt;b&gt;Lightcone %1&lt;/b&gt;&lt;p&gt;An explorer for distributed protocols: click through a run, crash nodes, cut links, step back, branch, compare.&lt;/p&gt;&lt;p&gt;GPL-3.0-or-later&lt;/p&gt;</source>
        <translation>&lt;b&gt;Lightcone %1&lt;/b&gt;&lt;p&gt;分布式协议探索器：逐步观察一次运行，让节点崩溃，切断链路，回退，分叉，比较。&lt;/p&gt;&lt;p&gt;GPL-3.0-or-later&lt;/p&gt;</translation>
    </message>
    <message>
        <source>Help</source>
        <translation>帮助</translation>
    </message>
    <message>
        <source>&amp;Manual</source>
        <translation>手册(&amp;M)</translation>
    </message>
    <message>
        <source>&amp;Keyboard</source>
        <translation>键盘(&amp;K)</translation>
    </message>
    <message>
        <source>The &amp;query language</source>
        <translation>提问的语言(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;About Lightcone</source>
        <translation>关于 Lightcone(&amp;A)</translation>
    </message>
</context>
<context>
    <name>lightcone::window::LibraryPanel</name>
    <message>
        <source>Library</source>
        <translation>资料库</translation>
    </message>
    <message>
        <source>Search the li&amp;brary</source>
        <translation>搜索资料库(&amp;B)</translation>
    </message>
</context>
<context>
    <name>lightcone::window::Menus</name>
    <message>
        <source>&amp;Edit</source>
        <translation>编辑(&amp;E)</translation>
    </message>
    <message>
        <source>&amp;File</source>
        <translation>文件(&amp;F)</translation>
    </message>
    <message>
        <source>Open &amp;recent</source>
        <translation>打开最近的文件(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Run</source>
        <translation>运行(&amp;R)</translation>
    </message>
    <message>
        <source>F&amp;aults</source>
        <translation>故障(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;View</source>
        <translation>视图(&amp;V)</translation>
    </message>
    <message>
        <source>&amp;Theme</source>
        <translation>主题(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;Language</source>
        <translation>语言(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>帮助(&amp;H)</translation>
    </message>
    <message>
        <source>%1 Do anything…</source>
        <translation>%1 执行任何操作…</translation>
    </message>
</context>
<context>
    <name>lightcone::window::NavigationCommands</name>
    <message>
        <source>Go to event</source>
        <translation>转到事件</translation>
    </message>
    <message>
        <source>Its number, from 1 to %1:</source>
        <translation>事件编号，从 1 到 %1:</translation>
    </message>
    <message>
        <source>Leave the selection</source>
        <translation>退出当前选择</translation>
    </message>
    <message>
        <source>Timeline</source>
        <translation>时间线</translation>
    </message>
    <message>
        <source>&amp;Go to event…</source>
        <translation>转到事件(&amp;G)…</translation>
    </message>
    <message>
        <source>Next event of the selected node</source>
        <translation>所选节点的下一个事件</translation>
    </message>
    <message>
        <source>Previous event of the selected node</source>
        <translation>所选节点的上一个事件</translation>
    </message>
    <message>
        <source>Causal c&amp;one</source>
        <translation>因果锥(&amp;O)</translation>
    </message>
    <message>
        <source>&amp;Filter the events</source>
        <translation>筛选事件(&amp;F)</translation>
    </message>
</context>
<context>
    <name>lightcone::window::NodesPanel</name>
    <message>
        <source>Nodes</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Nodes %1/%2</source>
        <translation>节点 %1/%2</translation>
    </message>
</context>
<context>
    <name>lightcone::window::RequestsPanel</name>
    <message>
        <source>Requests</source>
        <translation>请求</translation>
    </message>
    <message>
        <source>The clients&apos; operations</source>
        <translation>客户端的操作</translation>
    </message>
</context>
<context>
    <name>lightcone::window::RunCommands</name>
    <message>
        <source>Run for a time</source>
        <translation>运行一段时间</translation>
    </message>
    <message>
        <source>Virtual time, such as 200ms or 5s:</source>
        <translation>虚拟时间，例如 200ms 或 5s:</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>运行</translation>
    </message>
    <message>
        <source>Play</source>
        <translation>播放</translation>
    </message>
    <message>
        <source>Step</source>
        <translation>前进一步</translation>
    </message>
    <message>
        <source>Step back</source>
        <translation>后退一步</translation>
    </message>
    <message>
        <source>To the start</source>
        <translation>到开头</translation>
    </message>
    <message>
        <source>To the end</source>
        <translation>到末尾</translation>
    </message>
    <message>
        <source>Faster</source>
        <translation>加快</translation>
    </message>
    <message>
        <source>Slower</source>
        <translation>减慢</translation>
    </message>
    <message>
        <source>As fast as possible</source>
        <translation>全速运行</translation>
    </message>
    <message>
        <source>By &amp;hand: pick the next event</source>
        <translation>手动：选择接下来发生什么(&amp;H)</translation>
    </message>
    <message>
        <source>Run &amp;until…</source>
        <translation>运行到…(&amp;U)</translation>
    </message>
    <message>
        <source>Run &amp;for a time…</source>
        <translation>运行一段时间(&amp;F)…</translation>
    </message>
    <message>
        <source>Write a re&amp;quest</source>
        <translation>填写请求(&amp;Q)</translation>
    </message>
    <message>
        <source>Send the request</source>
        <translation>发送这个请求</translation>
    </message>
    <message>
        <source>Tell the &amp;lesson</source>
        <translation>讲解课程(&amp;L)</translation>
    </message>
    <message>
        <source>Starting the run…</source>
        <translation>正在启动运行…</translation>
    </message>
    <message>
        <source>The run cannot start</source>
        <translation>运行无法启动</translation>
    </message>
    <message>
        <source>Find a run &amp;where…</source>
        <translation>查找满足条件的运行(&amp;W)…</translation>
    </message>
    <message>
        <source>Shrinking the run…</source>
        <translation>正在精简运行…</translation>
    </message>
    <message>
        <source>The run cannot be shrunk</source>
        <translation>无法精简此运行</translation>
    </message>
    <message>
        <source>Shrink this failing run</source>
        <translation>精简这次失败的运行</translation>
    </message>
    <message>
        <source>found run</source>
        <translation>找到的运行</translation>
    </message>
</context>
<context>
    <name>lightcone::window::TimelinePanel</name>
    <message>
        <source>Timeline</source>
        <translation>时间线</translation>
    </message>
</context>
<context>
    <name>lightcone::window::ViewCommands</name>
    <message>
        <source>Larger text</source>
        <translation>放大文字</translation>
    </message>
    <message>
        <source>Smaller text</source>
        <translation>缩小文字</translation>
    </message>
    <message>
        <source>Text size: as the system</source>
        <translation>文字大小：跟随系统</translation>
    </message>
    <message>
        <source>Lists beside the t&amp;imeline</source>
        <translation>列表放在时间线旁(&amp;I)</translation>
    </message>
    <message>
        <source>&amp;Fill the window with this picture</source>
        <translation>让此图占满窗口(&amp;F)</translation>
    </message>
    <message>
        <source>View</source>
        <translation>视图</translation>
    </message>
    <message>
        <source>Do anything…</source>
        <translation>执行任何操作…</translation>
    </message>
    <message>
        <source>&amp;Reset the layout</source>
        <translation>重置布局(&amp;R)</translation>
    </message>
    <message>
        <source>Full &amp;screen</source>
        <translation>全屏(&amp;S)</translation>
    </message>
    <message>
        <source>Reduced &amp;motion</source>
        <translation>减少动画(&amp;M)</translation>
    </message>
    <message>
        <source>Theme: as the system</source>
        <translation>主题：跟随系统</translation>
    </message>
    <message>
        <source>Theme: dark</source>
        <translation>主题：深色</translation>
    </message>
    <message>
        <source>Theme: light</source>
        <translation>主题：浅色</translation>
    </message>
    <message>
        <source>&amp;Present</source>
        <translation>演示(&amp;P)</translation>
    </message>
</context>
<context>
    <name>lightcone::window::WindowCommands</name>
    <message>
        <source>Faults</source>
        <translation>故障</translation>
    </message>
    <message>
        <source>Requests</source>
        <translation>请求</translation>
    </message>
    <message>
        <source>Branches</source>
        <translation>分支</translation>
    </message>
    <message>
        <source>Panels</source>
        <translation>面板</translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation>退出(&amp;Q)</translation>
    </message>
</context>
<context>
    <name>lightcone::window::Notice</name>
    <message>
        <source>Put away</source>
        <translation>收起</translation>
    </message>
</context>
<context>
    <name>lightcone::dialogs::general::PartitionDialog</name>
    <message>
        <source>Partition</source>
        <translation>网络分区</translation>
    </message>
    <message>
        <source>Nodes of different groups can no longer reach each other.</source>
        <translation>不同组的节点彼此不再听得到。</translation>
    </message>
    <message>
        <source>Group A</source>
        <translation>A 组</translation>
    </message>
    <message>
        <source>Group B</source>
        <translation>B 组</translation>
    </message>
    <message>
        <source>Group C</source>
        <translation>C 组</translation>
    </message>
    <message>
        <source>Hears everybody</source>
        <translation>听得到所有节点</translation>
    </message>
    <message>
        <source>Put nodes into at least two groups.</source>
        <translation>请把节点分到至少两个组。</translation>
    </message>
</context>
<context>
    <name>lightcone::window::QuestionSheet</name>
    <message>
        <source>The query language</source>
        <translation>提问的语言</translation>
    </message>
    <message>
        <source>The same language filters events, stops a run and defines what a scenario expects.</source>
        <translation>同一种语言用来筛选事件、停下运行，以及写明场景的期望。</translation>
    </message>
    <message>
        <source>A message was lost</source>
        <translation>一条消息丢失了</translation>
    </message>
    <message>
        <source>Whatever concerns a node</source>
        <translation>与一个节点有关的一切</translation>
    </message>
    <message>
        <source>A note that contains the word</source>
        <translation>包含该词的说明</translation>
    </message>
    <message>
        <source>While this is true of a node&apos;s state</source>
        <translation>当节点的状态如此时</translation>
    </message>
    <message>
        <source>The number of matching nodes</source>
        <translation>符合条件的节点有多少个</translation>
    </message>
    <message>
        <source>Sends in whose causal past there is a crash</source>
        <translation>因果过去中有一次崩溃的发送</translation>
    </message>
    <message>
        <source>Names in this run</source>
        <translation>这次运行的词汇</translation>
    </message>
</context>
<context>
    <name>lightcone::common::run::Transport</name>
    <message>
        <source>as fast as possible</source>
        <translation>全速运行</translation>
    </message>
    <message>
        <source>×%1 speed</source>
        <translation>×%1 速度</translation>
    </message>
    <message>
        <source>Open a run first.</source>
        <translation>请先打开一次运行。</translation>
    </message>
    <message>
        <source>Answer the question first.</source>
        <translation>请先回答问题。</translation>
    </message>
    <message>
        <source>This is the end of the recording.</source>
        <translation>这里是记录的末尾。</translation>
    </message>
    <message>
        <source>This protocol takes no requests.</source>
        <translation>此协议不接受请求。</translation>
    </message>
    <message>
        <source>No further events are possible: send a request or step back.</source>
        <translation>不会再自行发生什么：请发送请求或后退一步。</translation>
    </message>
    <message>
        <source>The run is over: step back and fork, or run it again.</source>
        <translation>运行已结束：请后退并分叉，或重新运行。</translation>
    </message>
    <message>
        <source>as in lessons</source>
        <translation>课程的节奏</translation>
    </message>
</context>
<context>
    <name>lightcone::dialogs::general::UntilDialog</name>
    <message>
        <source>Run until</source>
        <translation>运行到</translation>
    </message>
    <message>
        <source>Run until this holds after a step:</source>
        <translation>继续运行，直到某一步之后以下条件成立：</translation>
    </message>
    <message>
        <source>Question</source>
        <translation>问题</translation>
    </message>
    <message>
        <source>Such as: %1 · %2 · %3</source>
        <translation>例如：%1 · %2 · %3</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>运行</translation>
    </message>
    <message>
        <source>When was it true?</source>
        <translation>它何时成立？</translation>
    </message>
    <message>
        <source>&amp;First</source>
        <translation>第一次(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;Previous</source>
        <translation>上一次(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Next</source>
        <translation>下一次(&amp;N)</translation>
    </message>
    <message>
        <source>Searching the recorded run…</source>
        <translation>正在搜索已记录的运行…</translation>
    </message>
    <message>
        <source>Never, in the recorded run.</source>
        <translation>在已记录的运行中从未成立。</translation>
    </message>
    <message>
        <source>There is no later moment.</source>
        <translation>之后没有这样的时刻。</translation>
    </message>
    <message>
        <source>There is no earlier moment.</source>
        <translation>之前没有这样的时刻。</translation>
    </message>
    <message>
        <source>Event %1, at %2</source>
        <translation>事件 %1，时间 %2</translation>
    </message>
    <message>
        <source>&amp;Watch below the timeline</source>
        <translation>在时间线下方监视(&amp;W)</translation>
    </message>
</context>
<context>
    <name>lightcone::pages::start::NewRunDialog</name>
    <message>
        <source>New run</source>
        <translation>新建运行</translation>
    </message>
    <message>
        <source>Re&amp;gions</source>
        <translation>区域(&amp;G)</translation>
    </message>
    <message>
        <source>How long a client waits for one node, before it tries the next</source>
        <translation>客户端等待一个节点多久，之后才尝试下一个</translation>
    </message>
    <message>
        <source>Client &amp;time-out</source>
        <translation>客户端超时(&amp;T)</translation>
    </message>
    <message>
        <source>Clients give &amp;up after</source>
        <translation>客户端放弃时限(&amp;U)</translation>
    </message>
    <message>
        <source>The same seed gives the same run.</source>
        <translation>种子相同，运行就相同。</translation>
    </message>
    <message>
        <source>How long a message travels, such as 5ms or 1ms..5ms</source>
        <translation>消息在路上的时间，例如 5ms 或 1ms..5ms</translation>
    </message>
    <message>
        <source>&amp;Protocol</source>
        <translation>协议(&amp;P)</translation>
    </message>
    <message>
        <source>▾ Fewer settings</source>
        <translation>▾ 收起设置</translation>
    </message>
    <message>
        <source>▸ More settings (%1 changed)</source>
        <translation>▸ 更多设置（已改 %1 项）</translation>
    </message>
    <message>
        <source>▸ More settings</source>
        <translation>▸ 更多设置</translation>
    </message>
    <message>
        <source>&amp;Seed</source>
        <translation>种子(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Message delay</source>
        <translation>消息延迟(&amp;M)</translation>
    </message>
    <message>
        <source>Known m&amp;istake</source>
        <translation>已知错误(&amp;I)</translation>
    </message>
    <message>
        <source>Setting</source>
        <translation>设置</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>值</translation>
    </message>
    <message>
        <source>Meaning</source>
        <translation>含义</translation>
    </message>
    <message>
        <source>Settings of the protocol</source>
        <translation>协议的设置</translation>
    </message>
    <message>
        <source>&amp;Run</source>
        <translation>运行(&amp;R)</translation>
    </message>
    <message>
        <source>None</source>
        <translation>无</translation>
    </message>
    <message>
        <source>For this mistake, the run gets: %1</source>
        <translation>针对此错误，运行会加入：%1</translation>
    </message>
    <message>
        <source>&amp;Clients keep sending requests</source>
        <translation>客户端持续发送请求(&amp;C)</translation>
    </message>
    <message>
        <source>Traffic</source>
        <translation>流量</translation>
    </message>
    <message>
        <source>The run gets as many clients as this rate needs.</source>
        <translation>运行会得到这个速率所需数量的客户端。</translation>
    </message>
    <message>
        <source> a second</source>
        <translation> 次/秒</translation>
    </message>
    <message>
        <source>Requests a second</source>
        <translation>每秒请求数</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>&amp;Defaults</source>
        <translation>默认值(&amp;D)</translation>
    </message>
</context>
<context>
    <name>lightcone::pages::start::PathCard</name>
    <message>
        <source>%1 questions</source>
        <translation>%1 个问题</translation>
    </message>
    <message>
        <source>%1 %2 of %3 challenges solved.</source>
        <translation>%1 已解决 %3 个挑战中的 %2 个。</translation>
    </message>
    <message>
        <source>%1 of %2 challenges</source>
        <translation>%1 / %2 个挑战</translation>
    </message>
    <message>
        <source>%1 %2 of %3 lessons finished.</source>
        <translation>%1 已完成 %2 课，共 %3 课。</translation>
    </message>
    <message>
        <source>%1 of %2 lessons</source>
        <translation>%1 / %2 课</translation>
    </message>
    <message>
        <source>%1 min</source>
        <translation>%1 分钟</translation>
    </message>
</context>
<context>
    <name>lightcone::pages::start::StartPage</name>
    <message>
        <source>%1: many runs answer each question</source>
        <translation>%1：每个问题都由多次运行来回答</translation>
    </message>
    <message>
        <source>%1: choose a challenge, and a program of yours in any language</source>
        <translation>%1：选择一个挑战，再选一个你用任何语言写的程序</translation>
    </message>
    <message>
        <source>Start page</source>
        <translation>起始页</translation>
    </message>
    <message>
        <source>See how distributed systems agree, fail and recover. Then break them yourself.</source>
        <translation>看分布式系统如何达成一致、发生故障、恢复正常。然后亲手弄坏它们。</translation>
    </message>
    <message>
        <source>Esc leaves this page.</source>
        <translation>按 Esc 离开本页。</translation>
    </message>
    <message>
        <source>Learn by breaking things</source>
        <translation>在破坏中学习</translation>
    </message>
    <message>
        <source>Each lesson takes a few minutes. Everything you see is the real code running.</source>
        <translation>每课只需几分钟。你看到的一切都是真实代码在运行。</translation>
    </message>
    <message>
        <source>Recent</source>
        <translation>最近打开</translation>
    </message>
    <message>
        <source>Continue: %1</source>
        <translation>继续：%1</translation>
    </message>
    <message>
        <source>Begin: %1</source>
        <translation>开始：%1</translation>
    </message>
    <message>
        <source>%1: the lessons build on each other</source>
        <translation>%1：各课循序渐进</translation>
    </message>
    <message>
        <source>%1 min</source>
        <translation>%1 分钟</translation>
    </message>
    <message>
        <source>finished</source>
        <translation>已完成</translation>
    </message>
    <message>
        <source>next</source>
        <translation>下一课</translation>
    </message>
    <message>
        <source>Search the lessons: CAP, consistent hashing, rollback…</source>
        <translation>搜索课程：CAP、一致性哈希、回滚…</translation>
    </message>
    <message>
        <source>Search the lessons</source>
        <translation>搜索课程</translation>
    </message>
    <message>
        <source>All topics</source>
        <translation>全部主题</translation>
    </message>
    <message>
        <source>All paths</source>
        <translation>全部学习路径</translation>
    </message>
    <message>
        <source>Topics</source>
        <translation>主题</translation>
    </message>
    <message>
        <source>Deeper</source>
        <translation>深入</translation>
    </message>
    <message>
        <source>In any order, when you want to know more</source>
        <translation>想多了解时再看，顺序不限</translation>
    </message>
    <message>
        <source>No lesson is about “%1”. Try another word, or look at all topics.</source>
        <translation>没有关于“%1”的课程。请换一个词，或查看全部主题。</translation>
    </message>
    <message>
        <source>Lessons about “%1”</source>
        <translation>关于“%1”的课程</translation>
    </message>
</context>
<context>
    <name>lightcone::panels::editor::Document</name>
    <message>
        <source>edited text</source>
        <translation>编辑后的文本</translation>
    </message>
    <message>
        <source>This run takes no other text.</source>
        <translation>这次运行不能换用其他文本。</translation>
    </message>
</context>
<context>
    <name>lightcone::panels::editor::ScenarioPane</name>
    <message>
        <source>The text of the scenario</source>
        <translation>场景的文本</translation>
    </message>
    <message>
        <source>Errors in the scenario</source>
        <translation>场景中的错误</translation>
    </message>
    <message>
        <source>Line %1: %2</source>
        <translation>第 %1 行：%2</translation>
    </message>
    <message>
        <source>Only the text of a simulation can be edited.</source>
        <translation>只有模拟的文本可以编辑。</translation>
    </message>
    <message>
        <source>Simulating…</source>
        <translation>正在模拟…</translation>
    </message>
    <message>
        <source>The last good run stays until the text is right.</source>
        <translation>文本改对之前，保留上一次正确的运行。</translation>
    </message>
    <message>
        <source>The run follows the text.</source>
        <translation>运行随文本而变。</translation>
    </message>
</context>
<context>
    <name>lightcone::window::ScenarioCommands</name>
    <message>
        <source>Scenario</source>
        <translation>场景</translation>
    </message>
    <message>
        <source>View</source>
        <translation>视图</translation>
    </message>
    <message>
        <source>Scenario te&amp;xt</source>
        <translation>场景文本(&amp;X)</translation>
    </message>
    <message>
        <source>The typed text has not run, and would be lost: correct it first.</source>
        <translation>输入的文本尚未运行，会因此丢失：请先改正它。</translation>
    </message>
    <message>
        <source>%1 has changed on disk. It is not reloaded, because this session has unsaved work.</source>
        <translation>%1 已在磁盘上更改。此会话有未保存的工作，因此没有重新加载。</translation>
    </message>
</context>
<context>
    <name>lightcone::window::LessonWriter</name>
    <message>
        <source>Help</source>
        <translation>帮助</translation>
    </message>
    <message>
        <source>How to &amp;write a lesson</source>
        <translation>如何编写课程(&amp;W)</translation>
    </message>
    <message>
        <source>New &amp;lesson…</source>
        <translation>新建课程(&amp;L)…</translation>
    </message>
    <message>
        <source>New lesson</source>
        <translation>新建课程</translation>
    </message>
    <message>
        <source>Scenarios (*.scenario)</source>
        <translation>场景 (*.scenario)</translation>
    </message>
    <message>
        <source>Open %1 in a text editor. The window follows it.</source>
        <translation>请用文本编辑器打开 %1。窗口会随文件更新。</translation>
    </message>
</context>
<context>
    <name>lightcone::dialogs::general::ManualViewer</name>
    <message>
        <source>Back</source>
        <translation>后退</translation>
    </message>
    <message>
        <source>Manual</source>
        <translation>手册</translation>
    </message>
    <message>
        <source>&amp;Contents</source>
        <translation>目录(&amp;C)</translation>
    </message>
    <message>
        <source>%1 cannot be read.</source>
        <translation>无法读取 %1。</translation>
    </message>
</context>
<context>
    <name>lightcone::pages::programs::FollowPanel</name>
    <message>
        <source>A guess: %1</source>
        <translation>推测：%1</translation>
    </message>
    <message>
        <source>What became of the value</source>
        <translation>这个值的去向</translation>
    </message>
    <message>
        <source>The value to follow</source>
        <translation>要追踪的值</translation>
    </message>
    <message>
        <source>The list has those that went wrong. Type any other.</source>
        <translation>列表中是出了问题的值，也可以输入其他值。</translation>
    </message>
    <message>
        <source>Finding</source>
        <translation>发现</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>值</translation>
    </message>
    <message>
        <source>of %1</source>
        <translation>共 %1 个</translation>
    </message>
    <message>
        <source>%1 missing</source>
        <translation>%1 个缺失</translation>
    </message>
</context>
<context>
    <name>lightcone::window::ProgramPanels</name>
    <message>
        <source>Follow a value</source>
        <translation>追踪一个值</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>运行</translation>
    </message>
    <message>
        <source>Follow a &amp;value</source>
        <translation>追踪一个值(&amp;V)</translation>
    </message>
    <message>
        <source>All targets are met.</source>
        <translation>所有目标都已达成。</translation>
    </message>
    <message>
        <source>Not solved yet.</source>
        <translation>尚未解决。</translation>
    </message>
    <message>
        <source>Not solved yet: %1.</source>
        <translation>尚未解决：%1。</translation>
    </message>
    <message>
        <source>%1 It runs again when the program changes.</source>
        <translation>%1程序改动后会重新运行。</translation>
    </message>
    <message>
        <source>Challenge %1: %2</source>
        <translation>挑战 %1：%2</translation>
    </message>
    <message>
        <source>Save…</source>
        <translation>保存…</translation>
    </message>
    <message>
        <source>A check is broken</source>
        <translation>有检查未通过</translation>
    </message>
    <message>
        <source>Shrink</source>
        <translation>缩减</translation>
    </message>
    <message>
        <source>Run again</source>
        <translation>重新运行</translation>
    </message>
    <message>
        <source>Clients ask for %1. The verdict follows when the nodes have settled.</source>
        <translation>客户端请求 %1。节点稳定后给出判定。</translation>
    </message>
    <message>
        <source>All targets are met, but with other settings.</source>
        <translation>所有目标都已达成，但用的是其他设置。</translation>
    </message>
    <message>
        <source>The small run is under way</source>
        <translation>缩减后的运行正在进行</translation>
    </message>
    <message>
        <source>The small run fails</source>
        <translation>缩减后的运行失败</translation>
    </message>
    <message>
        <source>The small run failed %1 of %2</source>
        <translation>缩减后的运行 %2 次中失败 %1 次</translation>
    </message>
    <message>
        <source>The small run passed %1 of %2</source>
        <translation>缩减后的运行 %2 次中通过 %1 次</translation>
    </message>
    <message>
        <source>The small run broke no check this time</source>
        <translation>缩减后的运行这一次没有违反检查</translation>
    </message>
    <message>
        <source>Figures of this run</source>
        <translation>本次运行的指标</translation>
    </message>
    <message>
        <source>Back to %1…</source>
        <translation>回到 %1…</translation>
    </message>
</context>
<context>
    <name>lightcone::pages::programs::ResultStrip</name>
    <message>
        <source>Result</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Met: %1</source>
        <translation>已达成：%1</translation>
    </message>
    <message>
        <source>Missed: %1</source>
        <translation>未达成：%1</translation>
    </message>
    <message>
        <source>Messages are those between nodes. A value&apos;s stable latency is the time until no read lacks it. Availability is the share of requests that succeeded.</source>
        <translation>消息指节点之间的消息。一个值的稳定延迟是指到所有读取都含有它为止的时间。可用性是成功请求所占的比例。</translation>
    </message>
</context>
<context>
    <name>lightcone::pages::programs::SeedDialog</name>
    <message>
        <source>Add random partitions</source>
        <translation>加入随机分区</translation>
    </message>
    <message>
        <source>Shrink this failing run</source>
        <translation>缩减这次失败的运行</translation>
    </message>
    <message>
        <source>Find a run that fails</source>
        <translation>寻找会失败的运行</translation>
    </message>
    <message>
        <source>The program runs again and again, with fewer nodes, requests and faults, for as long as it breaks the same check.</source>
        <translation>程序会以更少的节点、请求和故障反复运行，只要它仍违反同一项检查。</translation>
    </message>
    <message>
        <source>The program runs with one seed after another. The first run that breaks a check is shrunk to fewer nodes, requests and faults.</source>
        <translation>程序依次用不同的种子运行。第一次违反检查的运行会被缩减到更少的节点、请求和故障。</translation>
    </message>
    <message>
        <source>The scenario of the small run</source>
        <translation>缩减后运行的场景</translation>
    </message>
    <message>
        <source>Search</source>
        <translation>搜索</translation>
    </message>
    <message>
        <source>Stop here</source>
        <translation>到此为止</translation>
    </message>
    <message>
        <source>Open the small run</source>
        <translation>打开缩减后的运行</translation>
    </message>
    <message>
        <source>Seeds to try</source>
        <translation>尝试的种子数</translation>
    </message>
    <message>
        <source>Shrunk from %1 to %2. %3</source>
        <translation>已从 %1缩减到 %2。%3</translation>
    </message>
    <message>
        <source>Shrunk from %1 to %2. When it was found, it failed in %3 of %4 runs.</source>
        <translation>已从 %1缩减到 %2。发现时，%4 次运行中有 %3 次失败。</translation>
    </message>
    <message>
        <source>%1 of %2 seeds failed, first the seed %3.</source>
        <translation>%2 个种子中有 %1 个失败，最先失败的是种子 %3。</translation>
    </message>
    <message>
        <source>Shrinking was cut short, so a smaller run may exist.</source>
        <translation>缩减提前结束，可能还有更小的运行。</translation>
    </message>
    <message>
        <source>No check was broken with %1 seeds. Another seed may still break one.</source>
        <translation>%1 个种子都没有违反检查。其他种子仍可能违反。</translation>
    </message>
</context>
<context>
    <name>lightcone::pages::programs::StoryView</name>
    <message>
        <source>Who got the value from whom</source>
        <translation>谁从谁那里得到了这个值</translation>
    </message>
</context>
<context>
    <name>lightcone::window::StartCommands</name>
    <message>
        <source>Open logs</source>
        <translation>打开日志</translation>
    </message>
    <message>
        <source>etcd, Jepsen, traces, or any text log</source>
        <translation>etcd、Jepsen、链路追踪或任何文本日志</translation>
    </message>
    <message>
        <source>Challenges for your own nodes</source>
        <translation>用你自己的节点来挑战</translation>
    </message>
    <message>
        <source>File</source>
        <translation>文件</translation>
    </message>
    <message>
        <source>Start pa&amp;ge</source>
        <translation>起始页(&amp;G)</translation>
    </message>
    <message>
        <source>&amp;New run…</source>
        <translation>新建运行(&amp;N)…</translation>
    </message>
    <message>
        <source>New run</source>
        <translation>新建运行</translation>
    </message>
    <message>
        <source>Choose a protocol, nodes and settings</source>
        <translation>选择协议、节点和设置</translation>
    </message>
    <message>
        <source>Start a real cluster</source>
        <translation>启动真实集群</translation>
    </message>
    <message>
        <source>Real processes, sockets and disks, here</source>
        <translation>在本机使用真实的进程、套接字和磁盘</translation>
    </message>
    <message>
        <source>Connect to nodes</source>
        <translation>连接到节点</translation>
    </message>
    <message>
        <source>Watch a cluster on other machines</source>
        <translation>观察其他机器上的集群</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>打开</translation>
    </message>
    <message>
        <source>A scenario or a recorded run</source>
        <translation>场景或录制的运行</translation>
    </message>
    <message>
        <source>Starting the run…</source>
        <translation>正在启动运行…</translation>
    </message>
    <message>
        <source>The run cannot start</source>
        <translation>运行无法启动</translation>
    </message>
    <message>
        <source>Run my own nodes</source>
        <translation>运行我自己的节点</translation>
    </message>
    <message>
        <source>A program of yours, in any language</source>
        <translation>你自己的程序，语言不限</translation>
    </message>
</context>
<context>
    <name>lightcone::dialogs::connect::HealthDialog</name>
    <message>
        <source>Warning: %1</source>
        <translation>警告：%1</translation>
    </message>
    <message>
        <source>Asking the nodes…</source>
        <translation>正在询问节点…</translation>
    </message>
    <message>
        <source>Send</source>
        <translation>发送</translation>
    </message>
    <message>
        <source>Cluster health</source>
        <translation>集群健康状况</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>角色</translation>
    </message>
    <message>
        <source>Term</source>
        <translation>任期</translation>
    </message>
    <message>
        <source>Committed</source>
        <translation>已提交</translation>
    </message>
    <message>
        <source>Lag</source>
        <translation>落后</translation>
    </message>
    <message>
        <source>Data</source>
        <translation>数据</translation>
    </message>
    <message>
        <source>Free</source>
        <translation>可用空间</translation>
    </message>
    <message>
        <source>Up for</source>
        <translation>运行时长</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>版本</translation>
    </message>
    <message>
        <source>Members</source>
        <translation>成员</translation>
    </message>
    <message>
        <source>A request, such as: get x</source>
        <translation>输入请求，例如：get x</translation>
    </message>
    <message>
        <source>Request</source>
        <translation>请求</translation>
    </message>
    <message>
        <source>Waiting for the answer…</source>
        <translation>正在等待应答…</translation>
    </message>
    <message>
        <source>Cluster %1 is healthy.</source>
        <translation>集群 %1 运行正常。</translation>
    </message>
    <message>
        <source>Cluster %1 is healthy as far as it was checked.</source>
        <translation>集群 %1 在已检查的范围内运行正常。</translation>
    </message>
    <message>
        <source>Not watched: %1</source>
        <translation>未观察：%1</translation>
    </message>
    <message>
        <source>Not checked: %1</source>
        <translation>未检查：%1</translation>
    </message>
    <message>
        <source>Cluster %1 needs attention.</source>
        <translation>集群 %1 需要处理。</translation>
    </message>
    <message>
        <source>%1 has led for %2.</source>
        <translation>%1 已担任领导者 %2。</translation>
    </message>
    <message>
        <source>removed</source>
        <translation>已移除</translation>
    </message>
    <message>
        <source>not reached</source>
        <translation>无法到达</translation>
    </message>
</context>
<context>
    <name>lightcone::panels::operations::OperationModel</name>
    <message>
        <source>stale read</source>
        <translation>过期读取</translation>
    </message>
    <message>
        <source>not known</source>
        <translation>不明</translation>
    </message>
    <message>
        <source>Cause</source>
        <translation>原因</translation>
    </message>
    <message>
        <source>under way</source>
        <translation>进行中</translation>
    </message>
    <message>
        <source>done</source>
        <translation>已完成</translation>
    </message>
    <message>
        <source>refused</source>
        <translation>被拒绝</translation>
    </message>
    <message>
        <source>redirected</source>
        <translation>被重定向</translation>
    </message>
    <message>
        <source>no answer</source>
        <translation>无应答</translation>
    </message>
    <message>
        <source>Operation</source>
        <translation>操作</translation>
    </message>
    <message>
        <source>Request</source>
        <translation>请求</translation>
    </message>
    <message>
        <source>Latency</source>
        <translation>延迟</translation>
    </message>
    <message>
        <source>Outcome</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Tries</source>
        <translation>尝试次数</translation>
    </message>
    <message>
        <source>Began</source>
        <translation>开始于</translation>
    </message>
    <message>
        <source>Queue</source>
        <translation>排队</translation>
    </message>
    <message>
        <source>Lost tries</source>
        <translation>失败的尝试</translation>
    </message>
    <message>
        <source>Network</source>
        <translation>网络</translation>
    </message>
    <message>
        <source>Disk</source>
        <translation>磁盘</translation>
    </message>
    <message>
        <source>Other nodes</source>
        <translation>其他节点</translation>
    </message>
    <message>
        <source>Waiting for a free client, or for its turn at the node</source>
        <translation>等待空闲的客户端，或在节点上排队</translation>
    </message>
    <message>
        <source>Between the client and the cluster</source>
        <translation>客户端与集群之间的传输</translation>
    </message>
    <message>
        <source>Waiting for the node&apos;s own disk</source>
        <translation>等待节点自己的磁盘</translation>
    </message>
    <message>
        <source>Waiting for a quorum, a backup or a backend</source>
        <translation>等待法定人数、备份节点或后端</translation>
    </message>
    <message>
        <source>Failed tries of the client or the node, and the pauses after them</source>
        <translation>客户端或节点失败的尝试，以及其后的停顿</translation>
    </message>
</context>
<context>
    <name>lightcone::panels::operations::RequestDetails</name>
    <message>
        <source>‹ Back to the request</source>
        <translation>‹ 返回请求</translation>
    </message>
    <message>
        <source>Story of the request</source>
        <translation>请求的经过</translation>
    </message>
    <message>
        <source>What if not?</source>
        <translation>如果没有发生呢？</translation>
    </message>
    <message>
        <source>What if not “%1”?</source>
        <translation>如果没有“%1”呢？</translation>
    </message>
    <message>
        <source>Copy as a picture</source>
        <translation>复制为图片</translation>
    </message>
    <message>
        <source>Filter the events</source>
        <translation>筛选事件</translation>
    </message>
</context>
<context>
    <name>lightcone::panels::operations::Operations</name>
    <message>
        <source>Which operations</source>
        <translation>显示哪些操作</translation>
    </message>
    <message>
        <source>All operations</source>
        <translation>全部操作</translation>
    </message>
    <message>
        <source>p%1 and slower</source>
        <translation>p%1 及更慢</translation>
    </message>
    <message>
        <source>Never answered</source>
        <translation>从未得到应答</translation>
    </message>
    <message>
        <source>Operations</source>
        <translation>操作</translation>
    </message>
    <message>
        <source>No requests yet</source>
        <translation>还没有请求</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 / %2</translation>
    </message>
</context>
<context>
    <name>lightcone::dialogs::general::FindDialog</name>
    <message>
        <source>Change nothing before %1</source>
        <translation>%1 之前保持不变</translation>
    </message>
    <message>
        <source>Your own faults and requests stay in every run that is tried.</source>
        <translation>每次尝试都会保留你自己的故障和请求。</translation>
    </message>
    <message>
        <source>Find a run</source>
        <translation>查找运行</translation>
    </message>
    <message>
        <source>any check breaks</source>
        <translation>任何一项检查被破坏</translation>
    </message>
    <message>
        <source>Question</source>
        <translation>问题</translation>
    </message>
    <message>
        <source>Find a run where this holds:</source>
        <translation>查找满足以下条件的运行：</translation>
    </message>
    <message>
        <source>At most, in one run:</source>
        <translation>每次运行中最多：</translation>
    </message>
    <message>
        <source>Search</source>
        <translation>搜索</translation>
    </message>
    <message>
        <source>Watch the run</source>
        <translation>观看这次运行</translation>
    </message>
    <message>
        <source>Crashes</source>
        <translation>崩溃</translation>
    </message>
    <message>
        <source>Restarts</source>
        <translation>重启</translation>
    </message>
    <message>
        <source>Pauses</source>
        <translation>暂停</translation>
    </message>
    <message>
        <source>Cuts</source>
        <translation>断开链路</translation>
    </message>
    <message>
        <source>Lost messages</source>
        <translation>消息丢失</translation>
    </message>
    <message>
        <source>Doubled messages</source>
        <translation>消息重复</translation>
    </message>
    <message>
        <source>Late messages</source>
        <translation>消息迟到</translation>
    </message>
    <message>
        <source>Reordered messages</source>
        <translation>消息乱序</translation>
    </message>
    <message>
        <source>Slow or full disks</source>
        <translation>磁盘变慢或写满</translation>
    </message>
    <message>
        <source>Wrong clocks</source>
        <translation>时钟错误</translation>
    </message>
    <message>
        <source>Disks that lose writes</source>
        <translation>磁盘丢失写入</translation>
    </message>
    <message>
        <source>Narrow links</source>
        <translation>带宽受限的链路</translation>
    </message>
    <message>
        <source>Replaced disks</source>
        <translation>更换的磁盘</translation>
    </message>
    <message>
        <source>Restored disks</source>
        <translation>恢复的磁盘</translation>
    </message>
    <message>
        <source>Find a run that erases a write after disks were restored</source>
        <translation>查找在磁盘恢复后抹掉写入的运行</translation>
    </message>
    <message>
        <source>Find a run that loses an acknowledged write</source>
        <translation>查找丢失已确认写入的运行</translation>
    </message>
    <message>
        <source>Find a run whose history is not linearizable</source>
        <translation>查找历史不可线性化的运行</translation>
    </message>
    <message>
        <source>Histories that could not be judged: %1.</source>
        <translation>无法判定的历史：%1。</translation>
    </message>
    <message>
        <source>Found a run: %1</source>
        <translation>找到了一次运行：%1</translation>
    </message>
    <message>
        <source>Closed connections</source>
        <translation>关闭的连接</translation>
    </message>
    <message>
        <source>Requests</source>
        <translation>请求</translation>
    </message>
    <message>
        <source>Seconds to search</source>
        <translation>搜索秒数</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>Searching…</source>
        <translation>正在搜索…</translation>
    </message>
    <message>
        <source>Found a run that breaks “%1”: %2</source>
        <translation>找到一次打破“%1”的运行：%2</translation>
    </message>
    <message>
        <source>Found a run where it holds at %1.</source>
        <translation>找到一次运行，条件在 %1 成立。</translation>
    </message>
    <message>
        <source>Runs: %1 · steps: %2 · different states: %3</source>
        <translation>运行：%1 · 步骤：%2 · 不同状态：%3</translation>
    </message>
    <message>
        <source>Instead: where it fails to hold after all faults are repaired, within</source>
        <translation>改为查找：修复所有故障后，在此时间内仍不成立</translation>
    </message>
    <message>
        <source>Found a run where it still does not hold at %1.</source>
        <translation>找到一次运行，条件到 %1 仍不成立。</translation>
    </message>
    <message>
        <source>Try:</source>
        <translation>尝试：</translation>
    </message>
    <message>
        <source>Random runs and orders</source>
        <translation>随机运行和各种顺序</translation>
    </message>
    <message>
        <source>Random runs only</source>
        <translation>仅随机运行</translation>
    </message>
    <message>
        <source>Orders, the most usual first</source>
        <translation>各种顺序，常见的优先</translation>
    </message>
    <message>
        <source>All states, of a small cluster</source>
        <translation>小集群的所有状态</translation>
    </message>
    <message>
        <source>There is none within this budget until %1: all %2 states were seen. This holds for the protocol&apos;s random choices with this seed, such as time-outs, and for messages that arrive at once unless they are late.</source>
        <translation>在此预算内，到 %1 为止不存在这样的运行：已检查全部 %2 个状态。前提是协议的随机选择（如超时）都来自此种子，且未延迟的消息立即到达。</translation>
    </message>
    <message>
        <source>Nothing was found, but such a run may still exist.</source>
        <translation>未找到，但这样的运行仍可能存在。</translation>
    </message>
    <message>
        <source>All orders were tried up to this number of deviations: %1.</source>
        <translation>已尝试偏离不超过 %1 次的所有顺序。</translation>
    </message>
    <message>
        <source>Runs that were stopped after %1 steps, before their end: %2.</source>
        <translation>在 %1 步后被提前停止的运行数：%2。</translation>
    </message>
    <message>
        <source>There was too little memory for more states.</source>
        <translation>内存不足，无法检查更多状态。</translation>
    </message>
    <message>
        <source>Leave the faults in place, instead of repairing them</source>
        <translation>保留故障，不修复它们</translation>
    </message>
    <message>
        <source>For the mistake %1, the search adds: %2</source>
        <translation>针对错误 %1，搜索加入了：%2</translation>
    </message>
    <message>
        <source>The mistake %1 needs more than 0 %2 to show itself.</source>
        <translation>错误 %1 需要 %2 大于 0 才会显现。</translation>
    </message>
    <message>
        <source>Your own faults were repaired first.</source>
        <translation>你自己注入的故障已先被修复。</translation>
    </message>
</context>
<context>
    <name>lightcone::dialogs::connect::RecorderDialog</name>
    <message>
        <source>Flight recorder</source>
        <translation>飞行记录器</translation>
    </message>
    <message>
        <source>Real nodes are recorded in %1 while you watch them. Parts beyond 1 GiB or 7 days are removed. Kept files stay.</source>
        <translation>观察真实节点时，其运行会记录在 %1 中。超出 1 GiB 或 7 天的片段会被删除，保留的文件不受影响。</translation>
    </message>
    <message>
        <source>Until</source>
        <translation>截至</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>大小</translation>
    </message>
    <message>
        <source>Content</source>
        <translation>内容</translation>
    </message>
    <message>
        <source>Recordings</source>
        <translation>记录</translation>
    </message>
    <message>
        <source>Keep &amp;when</source>
        <translation>保留条件(&amp;W)</translation>
    </message>
    <message>
        <source>Seconds &amp;before</source>
        <translation>之前的秒数(&amp;B)</translation>
    </message>
    <message>
        <source>Seconds &amp;after</source>
        <translation>之后的秒数(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Set the trigger</source>
        <translation>设置触发条件(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Keep now</source>
        <translation>立即保留(&amp;K)</translation>
    </message>
    <message>
        <source>Connect to real nodes to set a trigger.</source>
        <translation>连接到真实节点后才能设置触发条件。</translation>
    </message>
    <message>
        <source>Keeping the events around: %1</source>
        <translation>正在保留前后的事件：%1</translation>
    </message>
    <message>
        <source>Events are kept when a check fails.</source>
        <translation>检查失败时会保留事件。</translation>
    </message>
    <message>
        <source>Events are kept when a check fails, and when: %1</source>
        <translation>检查失败或满足以下条件时会保留事件：%1</translation>
    </message>
    <message>
        <source>A part of a run</source>
        <translation>运行的一个片段</translation>
    </message>
    <message>
        <source>Being recorded</source>
        <translation>正在记录</translation>
    </message>
    <message>
        <source>The last part before a crash</source>
        <translation>崩溃前的最后一个片段</translation>
    </message>
    <message>
        <source>Kept around a trigger</source>
        <translation>触发前后保留的事件</translation>
    </message>
    <message>
        <source>Delete the recording that ends at %1?</source>
        <translation>删除截至 %1 的记录吗？</translation>
    </message>
    <message>
        <source>&amp;Open</source>
        <translation>打开(&amp;O)</translation>
    </message>
    <message>
        <source>&amp;Delete</source>
        <translation>删除(&amp;D)</translation>
    </message>
</context>
<context>
    <name>lightcone::panels::timeline::WatchRow</name>
    <message>
        <source>Watched: %1</source>
        <translation>监视：%1</translation>
    </message>
    <message>
        <source>Bars show when this holds. A click, ← and → go to where one begins. × or Delete removes the row.</source>
        <translation>色条表示条件成立的时段。单击或按 ←、→ 可跳到色条的起点。× 或 Delete 移除此行。</translation>
    </message>
    <message>
        <source>never so far</source>
        <translation>至今从未成立</translation>
    </message>
    <message>
        <source>searching…</source>
        <translation>正在查找…</translation>
    </message>
</context>
<context>
    <name>lightcone::window::LongWatch</name>
    <message>
        <source>Older events have left the window. They are under File, Flight recorder.</source>
        <translation>较早的事件已移出窗口，可在“文件”菜单的“飞行记录器”中找到。</translation>
    </message>
    <message>
        <source>The events around the trigger are kept in %1.</source>
        <translation>触发前后的事件已保留在 %1 中。</translation>
    </message>
</context>
<context>
    <name>lightcone::window::ProgramCommands</name>
    <message>
        <source>File</source>
        <translation>文件</translation>
    </message>
    <message>
        <source>Run &amp;my own nodes…</source>
        <translation>运行我自己的节点(&amp;M)…</translation>
    </message>
    <message>
        <source>Your &amp;first node</source>
        <translation>你的第一个节点(&amp;F)</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>运行</translation>
    </message>
    <message>
        <source>Heal and &amp;judge now</source>
        <translation>恢复并立即判定(&amp;J)</translation>
    </message>
    <message>
        <source>Repeating the small run…</source>
        <translation>正在重复缩减后的运行…</translation>
    </message>
    <message>
        <source>Starting the run…</source>
        <translation>正在启动运行…</translation>
    </message>
    <message>
        <source>The run cannot start</source>
        <translation>运行无法启动</translation>
    </message>
</context>
<context>
    <name>lightcone::dialogs::general::ConsentDialog</name>
    <message>
        <source>What will be started</source>
        <translation>将要启动的内容</translation>
    </message>
    <message>
        <source>Start a program?</source>
        <translation>要启动程序吗？</translation>
    </message>
    <message>
        <source>%1 wants to start this program for each of its nodes (%2).</source>
        <translation>%1 想为它的每个节点（共 %2 个）启动此程序。</translation>
    </message>
    <message>
        <source>It can do everything that you can do on this computer. Start it only if you trust the file.</source>
        <translation>你在这台计算机上能做的事，它都能做。请只在信任此文件时启动。</translation>
    </message>
    <message>
        <source>Start the program</source>
        <translation>启动程序</translation>
    </message>
    <message>
        <source>Program: %1</source>
        <translation>程序：%1</translation>
    </message>
    <message>
        <source>Folder: %1</source>
        <translation>文件夹：%1</translation>
    </message>
    <message>
        <source>Argument %1 of %2: %3</source>
        <translation>参数 %1/%2：%3</translation>
    </message>
</context>
<context>
    <name>lightcone::dialogs::general::ProgramDialog</name>
    <message>
        <source>Run again when the program changes</source>
        <translation>程序改动后重新运行</translation>
    </message>
    <message>
        <source>About the challenges</source>
        <translation>关于这些挑战</translation>
    </message>
    <message>
        <source>Challenge %1: %2</source>
        <translation>挑战 %1：%2</translation>
    </message>
    <message>
        <source>It runs as with Maelstrom&apos;s %1</source>
        <translation>相当于 Maelstrom 的 %1</translation>
    </message>
    <message>
        <source>Type the command of your node, or choose its file.</source>
        <translation>请输入节点的命令，或选择它的文件。</translation>
    </message>
    <message>
        <source>Run my own nodes</source>
        <translation>运行我自己的节点</translation>
    </message>
    <message>
        <source>A node is a program in any language that reads and writes Maelstrom&apos;s messages: one JSON object a line.</source>
        <translation>节点是用任意语言编写、读写 Maelstrom 消息的程序：每行一个 JSON 对象。</translation>
    </message>
    <message>
        <source>Your first node</source>
        <translation>你的第一个节点</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>启动</translation>
    </message>
    <message>
        <source>Command</source>
        <translation>命令</translation>
    </message>
    <message>
        <source>Started without a shell. Put a word with blanks in quotes.</source>
        <translation>不经过 shell 启动。含空格的词请加引号。</translation>
    </message>
    <message>
        <source>Choose a file…</source>
        <translation>选择文件…</translation>
    </message>
    <message>
        <source>only those that I send</source>
        <translation>只有我发送的请求</translation>
    </message>
    <message>
        <source>Folder</source>
        <translation>文件夹</translation>
    </message>
    <message>
        <source>Workload</source>
        <translation>工作负载</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Requests a second</source>
        <translation>每秒请求数</translation>
    </message>
    <message>
        <source>Judge after</source>
        <translation>多久后判定</translation>
    </message>
    <message>
        <source>Consistency model</source>
        <translation>一致性模型</translation>
    </message>
    <message>
        <source>Latency</source>
        <translation>延迟</translation>
    </message>
    <message>
        <source>Seed</source>
        <translation>种子</translation>
    </message>
    <message>
        <source>The node&apos;s program</source>
        <translation>节点的程序</translation>
    </message>
    <message>
        <source>Targets:</source>
        <translation>目标：</translation>
    </message>
</context>
<context>
    <name>lightcone::dialogs::general::RuleDialog</name>
    <message>
        <source>Message rules</source>
        <translation>消息规则</translation>
    </message>
    <message>
        <source>Add the message rule</source>
        <translation>添加消息规则</translation>
    </message>
    <message>
        <source>Every type</source>
        <translation>所有类型</translation>
    </message>
    <message>
        <source>Anybody</source>
        <translation>任意一方</translation>
    </message>
    <message>
        <source>Lose them</source>
        <translation>丢弃</translation>
    </message>
    <message>
        <source>Delay them</source>
        <translation>延迟</translation>
    </message>
    <message>
        <source>Duplicate them</source>
        <translation>重复</translation>
    </message>
    <message>
        <source>Reorder them: some are late</source>
        <translation>乱序：部分消息迟到</translation>
    </message>
    <message>
        <source>Hold the next one</source>
        <translation>扣留下一条</translation>
    </message>
    <message>
        <source>Hold them all</source>
        <translation>全部扣留</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>类型</translation>
    </message>
    <message>
        <source>From</source>
        <translation>从</translation>
    </message>
    <message>
        <source>To</source>
        <translation>到</translation>
    </message>
    <message>
        <source>Fault</source>
        <translation>故障</translation>
    </message>
    <message>
        <source>Late by</source>
        <translation>迟到时长</translation>
    </message>
    <message>
        <source>Share of them</source>
        <translation>比例</translation>
    </message>
    <message>
        <source>Message rules in force</source>
        <translation>生效中的消息规则</translation>
    </message>
    <message>
        <source>End this message rule, and let go what it holds</source>
        <translation>结束此消息规则，并放行它扣留的消息</translation>
    </message>
</context>
<context>
    <name>lightcone::window::TextCommands</name>
    <message>
        <source>Copy as text</source>
        <translation>复制为文本</translation>
    </message>
    <message>
        <source>Open the copied text</source>
        <translation>打开复制的文本</translation>
    </message>
    <message>
        <source>A text opens only within the first two million events. Save the recorded run instead.</source>
        <translation>文本只能定位到前两百万个事件。请改为保存运行记录。</translation>
    </message>
    <message>
        <source>Copied. Edit ▸ Open the copied text shows it at event %1.</source>
        <translation>已复制。“编辑 ▸ 打开复制的文本”会定位到事件 %1。</translation>
    </message>
    <message>
        <source>Starting the run…</source>
        <translation>正在启动运行…</translation>
    </message>
    <message>
        <source>The copied text is not a scenario</source>
        <translation>复制的文本不是场景</translation>
    </message>
</context>
<context>
    <name>lightcone::window::TimelineCommands</name>
    <message>
        <source>Hide types of messages…</source>
        <translation>隐藏消息类型…</translation>
    </message>
    <message>
        <source>Fold nodes into one lane…</source>
        <translation>将节点折叠为一条泳道…</translation>
    </message>
    <message>
        <source>Fold all quiet stretches</source>
        <translation>折叠所有平静时段</translation>
    </message>
    <message>
        <source>Show everything again</source>
        <translation>重新显示全部</translation>
    </message>
    <message>
        <source>Write a note at this event…</source>
        <translation>在此事件处写批注…</translation>
    </message>
    <message>
        <source>Draw an arrow from this event</source>
        <translation>从此事件画箭头</translation>
    </message>
    <message>
        <source>Change the text…</source>
        <translation>修改文字…</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>删除</translation>
    </message>
    <message>
        <source>Hide all %1</source>
        <translation>隐藏所有 %1</translation>
    </message>
    <message>
        <source>Fold this quiet stretch</source>
        <translation>折叠此平静时段</translation>
    </message>
    <message>
        <source>Hide these types of messages:</source>
        <translation>隐藏这些类型的消息：</translation>
    </message>
    <message>
        <source>Fold these nodes into one lane (select several and press Space):</source>
        <translation>将这些节点折叠为一条泳道（可多选后按空格键）：</translation>
    </message>
    <message>
        <source>Nothing to fold: a quiet stretch has 60 ms without a request, fault, note or change of role.</source>
        <translation>没有可折叠的内容：平静时段需要 60 ms 内没有请求、故障、说明或角色变化。</translation>
    </message>
    <message>
        <source>Click the event at which the arrow points, or go there and press Enter. Esc cancels.</source>
        <translation>单击箭头指向的事件，或移到该事件后按 Enter。按 Esc 取消。</translation>
    </message>
    <message>
        <source>The arrow&apos;s text, if it needs one:</source>
        <translation>箭头的文字（可不填）：</translation>
    </message>
    <message>
        <source>Your note; an empty one is removed:</source>
        <translation>你的批注（留空即删除）：</translation>
    </message>
    <message>
        <source>Arrow</source>
        <translation>箭头</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>批注</translation>
    </message>
    <message>
        <source>A run keeps at most 10,000 notes of 4,000 bytes each:</source>
        <translation>一次运行最多保留 10,000 条批注，每条最多 4,000 字节：</translation>
    </message>
    <message>
        <source>Zoom to fit</source>
        <translation>缩放到合适大小</translation>
    </message>
    <message>
        <source>Show or hide Lamport clocks</source>
        <translation>显示或隐藏 Lamport 时钟</translation>
    </message>
    <message>
        <source>Show or hide vector clocks</source>
        <translation>显示或隐藏向量时钟</translation>
    </message>
    <message>
        <source>Switch between steps and time</source>
        <translation>在步骤和时间之间切换</translation>
    </message>
</context>
<context>
    <name>lightcone::window::ModuleWatch</name>
    <message>
        <source>experiments</source>
        <translation>实验</translation>
    </message>
    <message>
        <source>reading logs</source>
        <translation>读取日志</translation>
    </message>
    <message>
        <source>the search</source>
        <translation>搜索</translation>
    </message>
    <message>
        <source>real nodes</source>
        <translation>真实节点</translation>
    </message>
    <message>
        <source>real systems</source>
        <translation>真实系统</translation>
    </message>
    <message>
        <source>your own nodes</source>
        <translation>你自己的节点</translation>
    </message>
    <message>
        <source>A part of Lightcone could not be built; see build/programs.log.</source>
        <translation>Lightcone 的一部分构建失败；请查看 build/programs.log。</translation>
    </message>
    <message>
        <source>Not built yet: %1. Each appears by itself when installer/run has built it.</source>
        <translation>尚未构建：%1。installer/run 构建完成后，它们会自动出现。</translation>
    </message>
    <message>
        <source>This needs a part that is not built yet: %1. Try again when installer/run has built it.</source>
        <translation>此功能需要的部分尚未构建：%1。请等 installer/run 构建完成后再试。</translation>
    </message>
    <message>
        <source>web pages and slides</source>
        <translation>网页和幻灯片</translation>
    </message>
</context>
<context>
    <name>lightcone::pages::lesson::OfferList</name>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
</context>
<context>
    <name>lightcone::panels::topology::BoardView</name>
    <message>
        <source>Board</source>
        <translation>数据板</translation>
    </message>
    <message>
        <source>Click goes to the event that wrote this</source>
        <translation>点击可跳到写入它的事件</translation>
    </message>
</context>
<context>
    <name>lightcone::window::RequestAnswer</name>
    <message>
        <source>Answer: %1</source>
        <translation>回答：%1</translation>
    </message>
    <message>
        <source>Waiting for the answer…</source>
        <translation>正在等待应答…</translation>
    </message>
    <message>
        <source>Play to get the answer</source>
        <translation>播放以得到回答</translation>
    </message>
</context>
<context>
    <name>lightcone::panels::episodes::EpisodeList</name>
    <message>
        <source>What happened</source>
        <translation>发生了什么</translation>
    </message>
    <message>
        <source>✕ Broken checks: %1</source>
        <translation>✕ 被破坏的检查：%1</translation>
    </message>
    <message>
        <source>Suspect checks: %1</source>
        <translation>可疑的检查：%1</translation>
    </message>
    <message>
        <source>✓ 1 check holds</source>
        <translation>✓ 1 项检查成立</translation>
    </message>
    <message>
        <source>✓ %1 checks hold</source>
        <translation>✓ %1 项检查成立</translation>
    </message>
    <message>
        <source>No check was judged</source>
        <translation>没有判定任何检查</translation>
    </message>
    <message>
        <source>Start a new run, or drop a file here.</source>
        <translation>新建一次运行，或把文件拖到这里。</translation>
    </message>
    <message>
        <source>Nothing has happened yet.</source>
        <translation>还没有发生任何事。</translation>
    </message>
    <message>
        <source>Nothing but routine.</source>
        <translation>只有例行事件。</translation>
    </message>
    <message>
        <source>Reading the run…</source>
        <translation>正在读取运行…</translation>
    </message>
    <message>
        <source>NOW</source>
        <translation>现在</translation>
    </message>
    <message>
        <source>AT THE END</source>
        <translation>结束时</translation>
    </message>
</context>
<context>
    <name>lightcone::panels::episodes::EpisodeRow</name>
    <message>
        <source>What would have helped?</source>
        <translation>怎样做会有帮助？</translation>
    </message>
    <message>
        <source>Show fewer</source>
        <translation>收起</translation>
    </message>
    <message>
        <source>Copy as a picture</source>
        <translation>复制为图片</translation>
    </message>
    <message>
        <source>Show a request that it hit</source>
        <translation>查看一个受影响的请求</translation>
    </message>
    <message>
        <source>Show the messages</source>
        <translation>显示消息</translation>
    </message>
    <message>
        <source>What if not?</source>
        <translation>如果没有发生呢？</translation>
    </message>
    <message>
        <source>Runs the simulation again without this fault, and compares.</source>
        <translation>在没有此故障的情况下重新模拟，并进行比较。</translation>
    </message>
</context>
<context>
    <name>lightcone::panels::topology::NodeBar</name>
    <message>
        <source>Actions for the selected node</source>
        <translation>对所选节点的操作</translation>
    </message>
    <message>
        <source>All that can be done to this node</source>
        <translation>可对此节点做的全部操作</translation>
    </message>
</context>
</TS>
