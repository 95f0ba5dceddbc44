#pragma once

#include "engine/analysis/checkers/transactions/anomaly.h"
#include "engine/analysis/checkers/workloads/exact_json.h"
#include "engine/analysis/checkers/workloads/workload_checker.h"
#include "engine/real/programs/maelstrom/shapes.h"
#include "engine/real/support/hosting/acts.h"
#include "engine/real/support/hosting/journal.h"
#include "engine/real/support/hosting/real_time_script.h"
#include "engine/real/support/hosting/stderr_tail.h"
#include "engine/trace/state_log.h"

/// Names from lower modules that most files of this module use.
namespace lightcone::real::programs {

using support::hosting::Journal;

using support::hosting::longestTime;

using analysis::checkers::canonicalJsonText;
using analysis::checkers::isWideNumber;
using analysis::checkers::jsonText;
using analysis::checkers::memberOf;
using analysis::checkers::parseExactly;
using analysis::checkers::ProgramNames;
using analysis::checkers::quoteLine;
using analysis::checkers::Remark;
using analysis::checkers::truncatedText;
using analysis::checkers::Verdict;
using analysis::checkers::WorkloadChecker;
using analysis::checkers::WorkloadOperation;
using analysis::checkers::WorkloadResult;
using analysis::checkers::WorkloadSettings;

} // namespace lightcone::real::programs
