#pragma once

#include "engine/real/logs/members/member_log.h"

namespace lightcone::real::logs {

/// Recognises the logs of programs that use hashicorp/raft: Consul, Nomad, Vault.
FormatMatch recogniseHashicorp(const InputFile&);
Result<std::vector<ImportedRun>> readHashicorp(const ImportJob&);

/// Reads hashicorp/raft's lines into the MemberLogImporter. Returns false if the job was cancelled.
bool readHashicorpLines(MemberLogImporter&);

/// Returns true if the text begins with a log level such as "[INFO]".
bool isHashicorpLevel(std::string_view text);

} // namespace lightcone::real::logs
