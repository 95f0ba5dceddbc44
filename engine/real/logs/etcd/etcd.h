#pragma once

#include "engine/real/logs/members/member_log.h"

namespace lightcone::real::logs {

/// Recognises the logs of etcd members, and of other programs that use etcd's Raft library.
FormatMatch recogniseEtcd(const InputFile&);
Result<std::vector<ImportedRun>> readEtcd(const ImportJob&);

/// Reads etcd's lines into the MemberLogImporter. Returns false if the job was cancelled.
bool readEtcdLines(MemberLogImporter&);

} // namespace lightcone::real::logs
