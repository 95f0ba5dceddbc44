#pragma once

#include "engine/real/logs/members/member_log.h"

namespace lightcone::real::logs {

/// The logs of etcd members, and of other programs that use its Raft library.
FormatMatch recogniseEtcd(const InputFile&);
Result<std::vector<ImportedRun>> readEtcd(const ImportJob&);

/// False if the job was cancelled.
bool readEtcdLines(MemberLog&);

} // namespace lightcone::real::logs
