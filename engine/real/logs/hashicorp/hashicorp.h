#pragma once

#include "engine/real/logs/members/member_log.h"

namespace lightcone::real::logs {

/// The logs of programs that use hashicorp/raft: Consul, Nomad, Vault.
FormatMatch recogniseHashicorp(const InputFile&);
Result<std::vector<ImportedRun>> readHashicorp(const ImportJob&);

/// False if the job was cancelled.
bool readHashicorpLines(MemberLog&);

/// Whether the text begins with "[INFO]" or the like.
bool isHashicorpLevel(std::string_view text);

} // namespace lightcone::real::logs
