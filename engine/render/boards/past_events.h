#pragma once

#include "engine/render/boards/board_context.h"

#include <initializer_list>

/// The nodes' past messages and writes, for boards that show more than the current states contain.
namespace lightcone::render {

/// How far a disk write has come.
enum class WriteStatus : std::uint8_t { Unknown, Writing, OnDisk, Lost };

struct PastEvent
{
    EventId id{};
    trace::Kind kind = trace::Kind::Send; ///< Send, Deliver or Write
    NodeId node{};
    NodeId peer{};
    std::string_view meaning{};
    describe::Value value{};
    WriteStatus writeStatus = WriteStatus::Unknown;
    bool forced = false;
};

struct PastEvents
{
    std::vector<PastEvent> events{}; ///< the oldest first
    std::vector<NodeId> completeNodes{}; ///< the nodes whose first start is among the events read

    [[nodiscard]] bool isCompleteFor(NodeId) const;
};

/// Returns the newest messages and writes that have one of these meanings. For the meanings in
/// `heard`, also returns the messages' arrivals. The card defines a meaning by types and a
/// condition, such as "Vote|Promise granted", and may define it several times.
PastEvents pastEventsOf(const BoardContext&, std::initializer_list<std::string_view> meanings,
                        std::initializer_list<std::string_view> heard = {});

/// Wraps a value so that its parts can be looked up by the card's meanings. The value may be
/// nullptr.
class CardValue
{
public:
    CardValue(const BoardContext& context, const describe::Value* value)
        : m_context(&context)
        , m_value(value != nullptr && value->exists() && !value->isEmptyOptional() ? value
                                                                                   : nullptr)
    {
    }

    explicit operator bool() const { return m_value != nullptr; }
    [[nodiscard]] const describe::Value* get() const { return m_value; }
    [[nodiscard]] CardValue operator[](std::string_view meaning) const;

    /// Returns true if the card gives a condition for the meaning, and the value satisfies it.
    [[nodiscard]] bool satisfies(std::string_view meaning) const;
    [[nodiscard]] std::uint64_t number() const; ///< 0 if the value is not a number
    [[nodiscard]] std::string text() const; ///< empty if there is no value
    [[nodiscard]] std::vector<CardValue> elements() const;
    /// The entries of a map.
    [[nodiscard]] std::vector<std::pair<CardValue, CardValue>> pairs() const;
    [[nodiscard]] CardValue at(std::uint64_t key) const; ///< looks up a numeric key in a map

private:
    const BoardContext* m_context;
    const describe::Value* m_value;
};

/// The range of event numbers in which a transaction or a saga was in progress.
struct ActivitySpan
{
    std::uint64_t first = 0; ///< 0: before the first known event
    std::uint64_t last = 0;
    bool open = false;
    bool urgent = false; ///< true if it is blocked, or blocks others

    void include(EventId);
};

/// Returns the numbers of the transactions or sagas to show, the most important first: all that are
/// open, or else the last active one, and all that ran concurrently. If a request is focused,
/// returns only that request's number.
std::vector<std::uint64_t> concurrentAmong(const BoardContext&,
                                           const std::map<std::uint64_t, ActivitySpan>&);

/// Returns a cell source that leads to the event or, without an event, to the last change of the
/// state at `path`.
CellSource cellWrittenBy(NodeId, EventId, std::string path, std::string tip);

} // namespace lightcone::render
