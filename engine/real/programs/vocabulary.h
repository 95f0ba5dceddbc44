#pragma once

#include "engine/analysis/checkers/transactions/anomaly.h"
#include "engine/analysis/checkers/workloads/exact_json.h"
#include "engine/analysis/checkers/workloads/judge.h"
#include "engine/real/programs/maelstrom/shapes.h"
#include "engine/real/support/hosting/acts.h"
#include "engine/real/support/hosting/journal.h"
#include "engine/real/support/hosting/real_time_script.h"
#include "engine/real/support/hosting/stderr_tail.h"
#include "engine/trace/state_log.h"

/// Names of lower rooms that most files of this one use.
namespace lightcone::programs {

using hosting::Journal;

using hosting::longestTime;

using judge::briefly;
using judge::identityOf;
using judge::isWideNumber;
using judge::jsonText;
using judge::memberOf;
using judge::Names;
using judge::parseExactly;
using judge::quoteLine;
using judge::Remark;
using judge::Verdict;
using judge::WorkloadJudge;
using judge::WorkloadOperation;
using judge::WorkloadResult;
using judge::WorkloadSettings;

} // namespace lightcone::programs
