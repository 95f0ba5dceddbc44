#include "engine/analysis/checkers/workloads/kafka.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <limits>
#include <map>
#include <utility>

namespace lightcone::analysis::checkers {

namespace {

using LogKind = LogOperation::Kind;

constexpr auto noOperation = std::numeric_limits<std::size_t>::max();

/// An operation that shows a message at an offset.
struct Sighting
{
    std::size_t operation = noOperation;
    const LogEntry* entry = nullptr;
};

/// Everything that the history shows about one key's log.
struct KeyLog
{
    struct OffsetEntry
    {
        Sighting first{};
        std::size_t index = 0; ///< the rank among the offsets known to be in use
        bool disputed = false;
    };

    struct Message
    {
        std::size_t sender = noOperation;
        Sighting first{};
        bool polled = false;
        bool duplicated = false;
    };

    std::map<std::int64_t, OffsetEntry> offsets;
    std::map<std::string_view, Message> messages;
    Sighting furthestPoll;
};

class LogExaminer
{
public:
    explicit LogExaminer(const std::vector<LogOperation>& history)
        : m_history(history)
    {
    }

    AnomalyReport run()
    {
        for (std::size_t i = 0; i < m_history.size(); ++i) {
            if (const auto& send = m_history[i]; send.kind == LogKind::Send) {
                m_logs[send.key].messages[send.sent.message].sender = i;
            }
        }
        for (std::size_t i = 0; i < m_history.size(); ++i) {
            gather(i);
        }
        for (auto& [key, log] : m_logs) {
            std::size_t index = 0;
            for (auto& place : log.offsets) {
                place.second.index = index++;
            }
        }
        for (std::size_t i = 0; i < m_history.size(); ++i) {
            follow(i);
        }
        m_findings.examined = {{"inconsistent-offsets", m_counts.sightings},
                               {"duplicate", m_counts.sightings},
                               {"lost-write", m_counts.reached},
                               {"unseen", m_counts.sends},
                               {"poll-skip", m_counts.betweenPolls},
                               {"nonmonotonic-poll", m_counts.betweenPolls},
                               {"int-poll-skip", m_counts.withinPolls},
                               {"int-nonmonotonic-poll", m_counts.withinPolls},
                               {"nonmonotonic-send", m_counts.betweenSends},
                               {"G1a", m_counts.polled},
                               {"garbage-read", m_counts.polled},
                               {realTimeSuffix, m_counts.polled}};
        std::ranges::stable_sort(m_findings.anomalies, {}, [](const Anomaly& anomaly) {
            return &kindOf(kafkaAnomalies(), anomaly.name);
        });
        return std::move(m_findings);
    }

private:
    /// The number of cases that each rule examined.
    struct Counts
    {
        std::uint64_t sightings = 0; ///< excluding the first sighting of each key
        std::uint64_t polled = 0;
        std::uint64_t sends = 0;
        std::uint64_t reached = 0; ///< sends whose offset a poll reached or passed
        std::uint64_t betweenSends = 0;
        std::uint64_t betweenPolls = 0;
        std::uint64_t withinPolls = 0;
    };

    /// The last message that a process polled and sent, for each key.
    struct Positions
    {
        std::map<std::string_view, Sighting> polled;
        std::map<std::string_view, Sighting> sent;
    };

    [[nodiscard]] bool isOk(std::size_t operation) const
    {
        return m_history[operation].interval.ending == history::OperationStatus::Ok;
    }

    [[nodiscard]] std::string describeSighting(const std::string& who, std::string_view key,
                                               Sighting at) const
    {
        const auto& operation = m_history[at.operation];
        const auto message = truncatedText(at.entry->message);
        if (operation.kind == LogKind::Poll) {
            return fmt::format("{} polled {} at offset {} of key {}", who, message,
                               at.entry->offset, truncatedText(key));
        }
        if (isOk(at.operation)) {
            return fmt::format("{} sent {} to key {}, and got offset {}", who, message,
                               truncatedText(key), at.entry->offset);
        }
        return fmt::format(
            "{} sent {} to key {}{}", who, message, truncatedText(key),
            operation.interval.ending == history::OperationStatus::Failed ? ", and failed" : "");
    }

    [[nodiscard]] std::string describe(std::size_t place, std::string_view key) const
    {
        constexpr std::size_t maximum = 8;
        const auto& operation = m_history[place];
        if (operation.kind == LogKind::Send) {
            return fmt::format("send {} {}", truncatedText(key),
                               truncatedText(operation.sent.message));
        }
        std::vector<std::string> offsets;
        for (const auto& entry :
             std::ranges::find(operation.polled, key, &PolledKey::key)->entries) {
            if (offsets.size() == maximum) {
                offsets.emplace_back("…");
                break;
            }
            offsets.push_back(fmt::format("[{} {}]", entry.offset, truncatedText(entry.message)));
        }
        return fmt::format("poll {} [{}]", truncatedText(key), fmt::join(offsets, " "));
    }

    /// Reports an anomaly with one step per sighting. Each step leads from the previous sighting's
    /// operation to its own.
    template <class Text>
    void report(std::string_view name, std::string_view key, std::vector<Sighting> sightings,
                Text text)
    {
        if (!m_findings.count(name)) {
            return;
        }
        Anomaly anomaly{std::string(name), text()};
        auto& witnesses = anomaly.witnesses;
        for (const auto& each : sightings) {
            const auto place = static_cast<std::size_t>(
                std::ranges::find(witnesses, each.operation, &WitnessOperation::operation)
                - witnesses.begin());
            if (place == witnesses.size()) {
                witnesses.push_back({each.operation, std::string(1, static_cast<char>('A' + place)),
                                     describe(each.operation, key)});
            }
            anomaly.steps.push_back({anomaly.steps.empty() ? place : anomaly.steps.back().to, place,
                                     describeSighting(witnesses[place].label, key, each)});
        }
        m_findings.anomalies.push_back(std::move(anomaly));
    }

    void addSighting(std::string_view key, KeyLog& log, Sighting now)
    {
        const auto& entry = *now.entry;
        m_counts.sightings += log.offsets.empty() ? 0 : 1;
        auto& place = log.offsets.try_emplace(entry.offset, KeyLog::OffsetEntry{now}).first->second;
        if (place.first.entry->message != entry.message && !std::exchange(place.disputed, true)) {
            report("inconsistent-offsets", key, {place.first, now}, [&] {
                return fmt::format("offset {} of key {} has both {} and {}", entry.offset,
                                   truncatedText(key), truncatedText(place.first.entry->message),
                                   truncatedText(entry.message));
            });
        }
        auto& message = log.messages[entry.message];
        if (message.first.entry == nullptr) {
            message.first = now;
        } else if (message.first.entry->offset != entry.offset
                   && !std::exchange(message.duplicated, true)) {
            report("duplicate", key, {message.first, now}, [&] {
                return fmt::format("{} stands at the offsets {} and {} of key {}",
                                   truncatedText(entry.message), message.first.entry->offset,
                                   entry.offset, truncatedText(key));
            });
        }
    }

    /// Checks a polled message against the operation that sent it.
    void examinePolled(std::string_view key, KeyLog::Message& message, Sighting poll)
    {
        const auto text = [&](std::string_view form) {
            return [&, form] {
                return fmt::format(fmt::runtime(form), truncatedText(key),
                                   truncatedText(poll.entry->message));
            };
        };
        ++m_counts.polled;
        const bool again = std::exchange(message.polled, true);
        if (message.sender == noOperation) {
            if (!again) {
                report("garbage-read", key, {poll}, text("key {} has {}, which nobody sent"));
            }
            return;
        }
        const auto& sender = m_history[message.sender];
        const Sighting send{message.sender, &sender.sent};
        if (sender.interval.ending == history::OperationStatus::Failed) {
            if (!again) {
                report("G1a", key, {send, poll}, text("key {} has {}, whose send failed"));
            }
        } else if (m_history[poll.operation].interval.closed < sender.interval.invoked) {
            report("G1c-realtime", key, {poll, send}, text("key {} has {} before it is sent"));
        }
    }

    void gather(std::size_t place)
    {
        const auto& operation = m_history[place];
        if (!isOk(place)) {
            return;
        }
        if (operation.kind == LogKind::Send) {
            addSighting(operation.key, m_logs[operation.key], {place, &operation.sent});
        }
        for (const auto& polled : operation.polled) {
            auto& log = m_logs[polled.key];
            for (const auto& entry : polled.entries) {
                const Sighting now{place, &entry};
                addSighting(polled.key, log, now);
                examinePolled(polled.key, log.messages[entry.message], now);
                if (log.furthestPoll.entry == nullptr
                    || entry.offset > log.furthestPoll.entry->offset) {
                    log.furthestPoll = now;
                }
            }
        }
    }

    /// Checks that two messages which a client polled consecutively are adjacent in the log.
    void compare(std::string_view key, Sighting before, Sighting now)
    {
        const auto& places = m_logs[key].offsets;
        const auto from = places.find(before.entry->offset);
        const auto to = places.find(now.entry->offset);
        const bool within = before.operation == now.operation;
        ++(within ? m_counts.withinPolls : m_counts.betweenPolls);
        if (to->second.index <= from->second.index) {
            report(within ? "int-nonmonotonic-poll" : "nonmonotonic-poll", key, {before, now}, [&] {
                return fmt::format("a client polled offset {} of key {} after offset {}", to->first,
                                   truncatedText(key), from->first);
            });
        } else if (const auto next = std::next(from); next != to) {
            report(within ? "int-poll-skip" : "poll-skip", key, {before, next->second.first, now},
                   [&] {
                       return fmt::format("a client went from offset {} of key {} to {}, past {}",
                                          from->first, truncatedText(key), to->first, next->first);
                   });
        }
    }

    void followSend(std::size_t place, Positions& positions)
    {
        const auto& send = m_history[place];
        const Sighting now{place, &send.sent};
        const auto before = std::exchange(positions.sent[send.key], now);
        ++m_counts.sends;
        m_counts.betweenSends += before.entry != nullptr ? 1 : 0;
        if (before.entry != nullptr && send.sent.offset <= before.entry->offset) {
            report("nonmonotonic-send", send.key, {before, now}, [&] {
                return fmt::format("a client's send got offset {} of key {} after offset {}",
                                   send.sent.offset, truncatedText(send.key), before.entry->offset);
            });
        }
        auto& log = m_logs[send.key];
        const bool reached =
            log.furthestPoll.entry != nullptr && send.sent.offset <= log.furthestPoll.entry->offset;
        m_counts.reached += reached ? 1 : 0;
        if (log.messages[send.sent.message].polled) {
            return;
        }
        const auto text = [&](std::string_view form) {
            return [&, form] {
                return fmt::format(fmt::runtime(form), truncatedText(send.sent.message),
                                   truncatedText(send.key));
            };
        };
        if (reached) {
            report("lost-write", send.key, {now, log.furthestPoll},
                   text("no poll has {} of key {}, although polls went that far"));
        } else {
            report("unseen", send.key, {now}, text("no poll has {} of key {}"));
        }
    }

    /// Checks an operation against the earlier operations of its process.
    void follow(std::size_t place)
    {
        const auto& operation = m_history[place];
        auto& positions = m_positions[operation.interval.process];
        if (operation.kind == LogKind::Assign
            && operation.interval.ending != history::OperationStatus::Failed) {
            Positions kept;
            for (const auto& key : operation.assigned) {
                kept.polled.insert(positions.polled.extract(key));
                kept.sent.insert(positions.sent.extract(key));
            }
            positions = std::move(kept);
        }
        if (!isOk(place)) {
            return;
        }
        if (operation.kind == LogKind::Send) {
            followSend(place, positions);
        }
        for (const auto& polled : operation.polled) {
            auto& before = positions.polled[polled.key];
            if (!polled.continues || polled.entries.empty()) {
                before = {};
            }
            for (const auto& entry : polled.entries) {
                const Sighting now{place, &entry};
                if (before.entry != nullptr) {
                    compare(polled.key, before, now);
                }
                before = now;
            }
        }
    }

    const std::vector<LogOperation>& m_history;
    std::map<std::string_view, KeyLog> m_logs;
    std::map<std::uint64_t, Positions> m_positions;
    AnomalyReport m_findings;
    Counts m_counts;
};

} // namespace

AnomalyReport checkKafkaLogs(const std::vector<LogOperation>& history)
{
    return LogExaminer(history).run();
}

} // namespace lightcone::analysis::checkers
