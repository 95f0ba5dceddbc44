#include "engine/real/logs/text/system_mappings.h"

#include <array>

namespace lightcone::real::logs {
namespace {

/// Reads ZooKeeper's logs in the layouts of its own distribution, of Kafka and of Hadoop. An epoch
/// is the upper half of a zxid. A leader has no epoch until a quorum has accepted it. A deposed
/// leader still responds that it leads, so such a response counts only at a node that is looking
/// for a leader.
constexpr std::string_view zooKeeperMapping = R"x(name ZooKeeper
line (?<time>\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d[.,]\d+Z?) (?:\[myid:\d*\] )?- (?<topic>[A-Z]+) +\[.*?@\d+\] - (?<text>.*)
line (?<time>\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d[.,]\d+Z?)\]? (?<topic>[A-Z]{4,5}) +(?:\[\S.*?\] )?(?:[\w.$]+[.:]\w+: )?(?<text>.*)
line ^java\.lang\.(?<topic>Exception): (?<text>shutdown Leader!.*)
nodes nearby
epoch epoch
judge leaders

match \bmyid[=:](?<node>\d+)
match New election\. My id = +(?<node>\d+)
match (?<started>Starting quorum peer)
match [-:A-Z] +LOOKING(?: \(|$)
  set role = candidate
match [-:A-Z] +FOLLOWING(?: \(|$)
  set role = follower
match [-:A-Z] +OBSERVING(?: \(|$)
  set role = learner
match [-:A-Z] +LEADING(?: \(|$)
  set role = leader
match Have quorum of supporters.*zxid: (?<term>0x[0-9a-f]+)[0-9a-f]{8}\b
  set role = leader
match Set the current epoch to (?<term>\d+)
match LEADING \(n\.state\), (?<leader>\d+) \(n\.sid\).*LOOKING \(my state\)
match my state:LOOKING; n\.sid:(?<leader>\d+), n\.state:LEADING

match Exception when (?:following|observing) the leader
  cause unreachable
match Cannot open channel to (?<peer>\d+)
  cause unreachable
match FOLLOWING - LEADER ELECTION TOOK
  cause reached
match Not sufficient followers synced|reason: Only \d+ followers
  cause lostQuorum
match fsync-ing the write ahead log
  cause slowDisk
match zxid lower 32 bits have rolled over|Waiting for a quorum of followers
  cause other
match Severe unrecoverable error|exiting abnormally
  cause fatal
match QuorumPeer main thread exited
  cause shutdown
match No space left on device
  cause full
)x";

/// Reads Patroni's logs, which often include PostgreSQL's own lines. Raft's rules are not checked,
/// because two successive primaries may choose the same timeline.
constexpr std::string_view patroniMapping = R"x(name Patroni
line (?<time>\d{4}-\d\d-\d\d \d\d:\d\d:\d\d(?:,\d+)?(?: [-+]\d{4})?) (?<topic>[A-Z]+): +(?<text>.*)
line (?<time>\d{4}-\d\d-\d\d \d\d:\d\d:\d\d(?:\.\d+)?) [A-Z+-].{0,120}?\b(?<topic>LOG|FATAL|PANIC|ERROR|WARNING|DETAIL|HINT|STATEMENT): +(?<text>.*)
nodes nearby
epoch timeline
judge no

match Lock owner: (?<leader>[^;]+); I am (?<node>[^\s"\\]+)
match I am \((?<node>[^)]+)\)
match following a (?:standby )?leader \((?<leader>[^)]+)\)
match promoted self to (?:a standby )?leader|the (?:standby )?leader with the lock|initialized a new cluster
  set role = leader
match selected new timeline ID: (?<term>\d+)
  set role = leader
match Demoting self|demot(?:ed|ing) self|a secondary,? and|following (?:a different|new) leader|starting as (?:readonly|a secondary)
  set role = follower
match (?:Local timeline=|new target timeline is )(?<term>\d+)

match (?:manual failover|switchover): demoting myself
  cause handOver
match received (?:switchover|failover) request|Cleaning up failover key after acquiring
  cause request
match Demoting self \((?:offline|immediate-nolock)\)|failed to update leader lock|self because DCS is not accessible
  cause lostLock
match received (?:fast|smart|immediate) shutdown request
  cause shutdown
match Primary crashed|[Pp]ostgres(?:ql)? is not running|Demoting self because|released leader key voluntarily
  cause other
match doing crash recovery
  cause recovery
match Request failed to (?<peer>[^:\s]+): GET
  cause unreachable
match Got response from (?<peer>\S+)
  cause reached
match No space left on device
  cause full
)x";

constexpr std::array<std::string_view, 3> zooKeeperCues{"QuorumPeer",
                                                        "[myid:", "LEADER ELECTION TOOK"};
constexpr std::array<std::string_view, 3> patroniCues{"INFO: Lock owner: ", "INFO: no action. ",
                                                      " session lock"};
constexpr std::array<std::string_view, 3> patroniJsonCues{"\"Lock owner: ", "\"no action. ",
                                                          "\"promoted self to leader b"};

} // namespace

std::span<const SystemMapping> systemMappings()
{
    static const std::array all{
        SystemMapping{"zookeeper", zooKeeperCues, parseMapping(zooKeeperMapping).value()},
        SystemMapping{"patroni", patroniCues, parseMapping(patroniMapping).value(),
                      patroniJsonCues}};
    return all;
}

} // namespace lightcone::real::logs
