#include "engine/real/logs/live/follower.h"

#include <utility>

namespace lightcone::real::logs {
namespace {

/// Returns false for histories and JSON documents, whose meaning would change if some lines were
/// dropped.
bool canDropLines(const RetainedLines& lines, const ImportOptions& options)
{
    const auto format = options.mapping ? ""
        : options.format.empty()        ? recognise(lines.inputs()).format
                                        : options.format;
    return format != "jepsen" && format != "lightcone" && format != "opentelemetry"
        && format != "jaeger" && format != "zipkin";
}

} // namespace

LogRevision LogRevision::empty()
{
    return {.run = std::make_shared<FollowedRun>(RunBuilder("a text log", {}).finish().value(),
                                                 std::span<const InputFile>())};
}

LogRevision LogRevision::next(const std::optional<RetainedLines::Selection>& selection,
                              const LineBatches& arrivals, const ImportOptions& options,
                              const Progress& progress) const
{
    if (lines.isNearLineLimit()) {
        return {lines, run,
                "expected at most four billion lines in a log: start following it again", true};
    }
    if (selection && !canDropLines(lines, options)) {
        return {lines, run, "this history or trace is too long to be followed: import it", true};
    }
    LogRevision next{selection ? lines.selected(*run, *selection) : lines, run};
    next.lines.append(arrivals);
    const auto inputs = next.lines.inputs();
    if (auto runs = importRuns(inputs, options, progress)) {
        next.run = std::make_shared<FollowedRun>(FollowedRun::currentOf(std::move(*runs), inputs));
    } else if (!inputs.empty()) {
        next.problem = runs.error().text();
    }
    return next;
}

LineInbox::LineInbox(std::unique_ptr<LineSource> source, std::uint64_t maxWeight,
                     std::function<void()> wake)
    : m_source(std::move(source))
    , m_maxWeight(maxWeight)
    , m_wake(std::move(wake))
    , m_thread([this] {
        while (!m_closes && m_source->read(*this)) { }
        m_hasEnded = true;
        m_wake();
    })
{
}

LineInbox::~LineInbox()
{
    m_closes = true;
    takeLines();
    m_thread.join();
    m_source.reset();
}

void LineInbox::append(const std::string& log, std::string_view lines)
{
    auto text = cleanedText(std::string(lines));
    if (text.empty()) {
        return;
    }
    text += text.ends_with('\n') ? "" : "\n";
    std::unique_lock lock(m_mutex);
    m_taken.wait(lock, [this] { return m_weight <= m_maxWeight || m_closes; });
    m_weight += weightOfLines(text);
    if (m_arrivals.empty() || m_weight > m_maxWeight) {
        m_wake();
    }
    rowOf(log);
    m_arrivals[log].lines += text;
}

void LineInbox::setState(const std::string& log, session::LiveNode::State state, std::string why)
{
    const std::lock_guard lock(m_mutex);
    rowOf(log).state = state;
    rowOf(log).why = std::move(why);
    m_wake();
}

void LineInbox::remark(const std::string& log, std::string sentence)
{
    const std::lock_guard lock(m_mutex);
    addLogRemark(m_arrivals[log].remarks, std::move(sentence));
    m_wake();
}

session::LiveNode& LineInbox::rowOf(const std::string& log)
{
    using session::LiveNode;
    return m_logs.try_emplace(log, LiveNode{{}, log, log, LiveNode::State::Connected})
        .first->second;
}

LineBatches LineInbox::takeLines()
{
    const std::lock_guard lock(m_mutex);
    m_weight = 0;
    m_taken.notify_all();
    return std::exchange(m_arrivals, {});
}

std::vector<session::LiveNode> LineInbox::logs() const
{
    const std::lock_guard lock(m_mutex);
    std::vector<session::LiveNode> logs;
    for (const auto& each : m_logs) {
        logs.push_back(each.second);
    }
    return logs;
}

bool LineInbox::needsImportNow() const
{
    const std::lock_guard lock(m_mutex);
    return m_hasEnded || m_weight > m_maxWeight;
}

bool LineInbox::isDrained() const
{
    const std::lock_guard lock(m_mutex);
    return m_hasEnded && m_arrivals.empty();
}

} // namespace lightcone::real::logs
