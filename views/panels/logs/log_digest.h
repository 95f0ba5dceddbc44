#pragma once

#include "engine/analysis/checkers/checks.h"
#include "engine/real/logs/module.h"
#include "engine/trace/logged.h"
#include "views/common/run/run_view.h"
#include "views/common/run/trace_scoped.h"
#include "views/common/run/worker.h"

#include <QObject>

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace lightcone::panels::logs {

using InputsPtr = std::shared_ptr<const std::vector<real::logs::InputFile>>;

/// One file of an imported run.
struct LogFile
{
    /// Where a line is in `text`; empty if only the run is known, as in a saved one.
    std::vector<std::uint32_t> starts{};
    std::string_view text{};
    std::vector<std::pair<std::uint64_t, EventId>> events{}; ///< by line
    std::map<std::uint64_t, std::string> unparsed{}; ///< by line
    std::map<std::uint64_t, analysis::checkers::VerdictStatus>
        violatingLines{}; ///< lines that break a rule, or may
};

/// What the panels need of an imported run, found in one pass over its events.
struct LogDigest
{
    trace::TracePtr trace{};
    InputsPtr inputs{}; ///< owns the files' texts; may be nullptr
    trace::ImportReport report{};
    std::map<std::string, LogFile> files{};
    std::map<std::string, std::uint64_t> topics{}; ///< with their numbers of lines
    EventId firstLine{}; ///< the first event that has one
    std::vector<EventId> summaries{}; ///< what the import tells, such as each election
};
using DigestPtr = std::shared_ptr<const LogDigest>;

/// Makes the digest of the open run on another thread.
class LogDigester final : public QObject
{
    Q_OBJECT

public:
    explicit LogDigester(common::run::RunView& run, QObject* parent = nullptr);

    /// The files from which that run was read. Call this before it is opened.
    void setInputs(trace::TracePtr trace, InputsPtr inputs);

    /// nullptr while it is being made, and if the run was not imported.
    [[nodiscard]] const DigestPtr& digest() const { return *m_digest; }
    [[nodiscard]] bool isUpToDate() const { return !m_awaited; }

    /// Whether the logs are followed. Then each update is another trace.
    [[nodiscard]] bool isFollowing() const;

    void startDigest();

signals:
    void changed();
    /// The digest is that of the same logs with more lines.
    void digestExtended();

private:
    struct DigestJob
    {
        trace::TracePtr trace;
        InputsPtr inputs;
    };
    bool runJob(const DigestJob& order);

    common::run::RunView& m_run;
    DigestJob m_expected{};
    trace::TracePtr m_awaited;
    common::run::TraceScoped<DigestPtr> m_digest{m_run};
    common::run::Worker<DigestJob> m_worker;
};

} // namespace lightcone::panels::logs
