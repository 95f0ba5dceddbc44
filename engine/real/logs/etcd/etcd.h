#pragma once

#include "engine/real/logs/members/member_log.h"

namespace lightcone::real::logs {

/// The logs of etcd members, and of other programs that use its Raft library.
Fit recogniseEtcd(const Input&);
Result<std::vector<Run>> readEtcd(const Job&);

/// False if the job was cancelled.
bool readEtcdLines(MemberLog&);

} // namespace lightcone::real::logs
