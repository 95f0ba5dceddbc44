#include "engine/real/programs/input_replay.h"

#include <algorithm>
#include <fmt/format.h>

namespace lightcone::real::programs {

namespace {

/// How long after its original time a line may appear before it counts as omitted.
constexpr Duration extraTime = std::chrono::seconds(2);
constexpr std::size_t maxRemarks = 20;
constexpr std::size_t maxKeptNotes = 20;
/// The maximum bytes of one program's output that may wait to be matched.
constexpr std::size_t maxUnmatched = std::size_t{64} << 20;

Message messageOrEmpty(const std::string& line)
{
    auto read = readMessage(line);
    return read ? std::move(*read) : Message{};
}

std::string bodyText(const Message& message)
{
    return truncatedText(jsonText(message.body), 200);
}

/// Returns true if the messages are counterparts, even if their contents differ. They must have the
/// same receiver, and either reply to the same request or have the same type.
bool corresponds(const Message& one, const Message& other)
{
    const auto question = one.number("in_reply_to");
    return one.to == other.to && question == other.number("in_reply_to")
        && (question || one.type() == other.type());
}

} // namespace

Duration InputReplay::elapsed() const
{
    return std::chrono::duration_cast<Duration>(std::chrono::steady_clock::now() - m_begin);
}

InputReplay::Output& InputReplay::outputOf(NodeId node)
{
    auto& output = m_outputs[node];
    if (const auto start = m_host->programRun().cluster().startOf(node); start != output.start) {
        output = Output{start};
    }
    return output;
}

Result<void> InputReplay::collectOutput()
{
    const auto& cluster = m_host->programRun().cluster();
    for (const auto node : cluster.nodes()) {
        auto* process = cluster.processOf(node);
        if (process == nullptr) {
            continue;
        }
        auto& output = outputOf(node);
        while (auto note = process->nextStderrLine()) {
            ++output.newNotes;
            output.notes.push_back(std::move(*note));
            if (output.notes.size() > maxKeptNotes) {
                output.notes.pop_front();
            }
        }
        while (const auto line = process->nextLine()) {
            output.spoke = true;
            output.bytes += line->size() + sizeof(OutputLine);
            output.lines.push_back({*line, messageOrEmpty(*line)});
        }
        if (output.bytes > maxUnmatched || process->hasOverlongLine()) {
            return fail(fmt::format("{} writes far more output than in the first run",
                                    cluster.nameOf(node)));
        }
    }
    return {};
}

void InputReplay::recordDifference(NodeId node, EventId event, const std::string& how)
{
    if (++m_differences <= maxRemarks) {
        m_remarks.push_back(
            {RunInput::Kind::Remark, node,
             fmt::format("{} answered differently at #{}: {}",
                         m_host->programRun().cluster().nameOf(node), event.value, how),
             event});
    }
}

/// Matches a line of the original run against the new output. Returns false if the line is missing
/// but may still arrive.
bool InputReplay::compare(const RunInput& input)
{
    auto& output = outputOf(input.node);
    auto& lines = output.lines;
    const auto late = elapsed() - input.real;
    const EventId sent(m_host->programRun().last().value + 1);
    const auto old = messageOrEmpty(input.text);
    auto found = std::ranges::find_if(lines, [&](const OutputLine& each) {
        return each.message.to == old.to && each.message.body == old.body;
    });
    if (found == lines.end()) {
        found = std::ranges::find_if(
            lines, [&](const OutputLine& each) { return corresponds(each.message, old); });
        if (found != lines.end()) {
            recordDifference(input.node, sent,
                             fmt::format("it sent {} to {} instead of {}", bodyText(found->message),
                                         old.to, bodyText(old)));
        }
    }
    if (found != lines.end()) {
        std::for_each(lines.begin(), found, [](OutputLine& each) { each.overtaken = true; });
        output.bytes -= found->line.size() + sizeof(OutputLine);
        lines.erase(found);
    } else {
        const auto timeout = output.missed ? Duration::zero()
            : output.spoke                 ? extraTime
                                           : m_startTimeout;
        if (late < m_lag + timeout
            && !m_host->programRun().cluster().processOf(input.node)->exitStatus()) {
            return false;
        }
        recordDifference(input.node, sent,
                         fmt::format("it did not send {} to {}", bodyText(old), old.to));
        if (std::exchange(output.missed, true)) {
            return true;
        }
    }
    m_lag = std::max(m_lag, late);
    return true;
}

Result<bool> InputReplay::advance(Duration slice)
{
    const auto end = elapsed() + slice;
    const auto& cluster = m_host->programRun().cluster();
    while (m_next < m_length) {
        if (elapsed() > end) {
            return false;
        }
        const auto& input = (*m_tape)[m_next];
        if (input.kind == RunInput::Kind::Line && !compare(input)) {
            // A node that is paused now wrote this line just before its pause. Resume it briefly,
            // so that it can write the line again.
            const auto* paused = cluster.lifeOf(input.node) == trace::Life::Paused
                ? cluster.processOf(input.node)
                : nullptr;
            if (paused != nullptr) {
                paused->resume();
            }
            m_host->wait(slice);
            if (paused != nullptr) {
                paused->pause();
            }
            if (const auto collected = collectOutput(); !collected) {
                return collected.error();
            }
            continue;
        }
        if (input.kind == RunInput::Kind::Note) {
            --outputOf(input.node).newNotes;
        }
        ++m_next;
        const bool same = m_host->replayInput(input) && m_host->programRun().last() == input.last;
        if (!same || m_host->programRun().over()) {
            return fail(cluster.problem().value_or("the replay diverged from the first run"));
        }
    }
    if (awaitsNotes()) {
        m_host->wait(slice);
        const auto collected = collectOutput();
        return collected ? Result<bool>(false) : collected.error();
    }
    finish();
    return true;
}

/// Returns true while a node has written fewer notes than in the original run, for at most
/// `extraTime`. A node that sends no responses may still be processing replayed messages. Without
/// this wait, its late notes and states would be recorded as new ones.
bool InputReplay::awaitsNotes()
{
    if (!m_notesUntil) {
        m_notesUntil = elapsed() + extraTime;
    }
    const auto& cluster = m_host->programRun().cluster();
    return m_differences == 0 && elapsed() < *m_notesUntil
        && std::ranges::any_of(
               cluster.nodes(),
               [&](NodeId node) {
                   return cluster.lifeOf(node) == trace::Life::Up && outputOf(node).newNotes < 0;
               });
}

/// Records the differences, and submits the output that the original run did not have.
void InputReplay::finish()
{
    const auto& cluster = m_host->programRun().cluster();
    std::vector<RunInput> news;
    // An overtaken line may just have been reordered by the program's threads, so it is normally
    // submitted. If the replay has really diverged, the line belongs to another history and is
    // dropped.
    const bool same = m_differences == 0;
    for (const auto node : cluster.nodes()) {
        const auto* process = cluster.processOf(node);
        if (process == nullptr) {
            continue;
        }
        auto& output = outputOf(node);
        auto left = std::ssize(output.notes);
        for (auto& note : output.notes) {
            if (left-- <= output.newNotes || process->exitStatus()) {
                news.push_back({RunInput::Kind::Note, node, std::move(note)});
            }
        }
        for (auto& each : output.lines) {
            if (each.overtaken) {
                recordDifference(
                    node, cluster.stepOf(node),
                    fmt::format("by then it had also written {}", quoteLine(each.line)));
            }
            if (same || !each.overtaken) {
                news.push_back({RunInput::Kind::Line, node, std::move(each.line)});
            }
        }
    }
    for (const auto& remark : m_remarks) {
        (void)m_host->submitInput(remark);
    }
    for (auto& input : news) {
        if (cluster.processOf(input.node) != nullptr) {
            (void)m_host->submitInput(std::move(input));
        }
    }
}

std::string InputReplay::differences() const
{
    if (m_remarks.empty()) {
        return {};
    }
    return m_remarks.front().text
        + (m_differences > 1 ? fmt::format(" ({} differences in all)", m_differences) : "");
}

} // namespace lightcone::real::programs
