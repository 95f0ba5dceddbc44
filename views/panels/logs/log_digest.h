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
    /// The offset of each line in `text`. Empty if the file's text is not available, as in a saved
    /// run.
    std::vector<std::uint32_t> starts{};
    std::string_view text{};
    std::vector<std::pair<std::uint64_t, EventId>> events{}; ///< the events, ordered by line number
    std::map<std::uint64_t, std::string> unparsed{}; ///< the unparsed lines, by line number
    std::map<std::uint64_t, analysis::checkers::VerdictStatus>
        violatingLines{}; ///< lines that violate a rule, or are suspect
};

/// The data that the panels need about an imported run, collected in one pass over its events.
struct LogDigest
{
    trace::TracePtr trace{};
    InputsPtr inputs{}; ///< owns the files' texts; may be nullptr
    trace::ImportReport report{};
    std::map<std::string, LogFile> files{};
    std::map<std::string, std::uint64_t> topics{}; ///< the number of lines of each topic
    EventId firstLine{}; ///< the first event that has a source line
    std::vector<EventId> summaries{}; ///< the importer's summaries, such as one for each election
};
using DigestPtr = std::shared_ptr<const LogDigest>;

/// Builds the LogDigest of the open run on another thread.
class LogDigester final : public QObject
{
    Q_OBJECT

public:
    explicit LogDigester(common::run::RunView& run, QObject* parent = nullptr);

    /// Sets the files from which `trace` was read. Call this before the run is opened.
    void setInputs(trace::TracePtr trace, InputsPtr inputs);

    /// Returns the digest, or nullptr while it is being built or if the run was not imported.
    [[nodiscard]] const DigestPtr& digest() const { return *m_digest; }
    [[nodiscard]] bool isUpToDate() const { return !m_awaited; }

    /// Whether the logs are followed as they grow. Each update then produces a new trace.
    [[nodiscard]] bool isFollowing() const;

    void startDigest();

signals:
    void changed();
    /// The digest has been replaced by one of the same logs with more lines.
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
