#pragma once

#include "engine/render/boards/board_context.h"

#include <initializer_list>

/// What nodes have said and written, for boards that show more than the nodes still remember.
namespace lightcone::render {

/// What has become of a write.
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
    std::vector<NodeId> completeNodes{}; ///< the nodes whose first start is among them

    [[nodiscard]] bool isCompleteFor(NodeId) const;
};

/// The newest messages and writes that have one of these meanings; for those in `heard` also their
/// arrivals. The card gives a meaning as types and a condition, "Vote|Promise granted", and may
/// give it several times.
PastEvents pastEventsOf(const BoardContext&, std::initializer_list<std::string_view> meanings,
                        std::initializer_list<std::string_view> heard = {});

/// A value whose parts the card names by meanings. It may be nullptr.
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

    /// Whether the card gives a condition for the meaning, and it holds.
    [[nodiscard]] bool satisfies(std::string_view meaning) const;
    [[nodiscard]] std::uint64_t number() const; ///< 0 if it is none
    [[nodiscard]] std::string text() const; ///< empty if there is no value
    [[nodiscard]] std::vector<CardValue> elements() const;
    [[nodiscard]] std::vector<std::pair<CardValue, CardValue>> pairs() const; ///< of a map
    [[nodiscard]] CardValue at(std::uint64_t key) const; ///< of a map by number

private:
    const BoardContext* m_context;
    const describe::Value* m_value;
};

/// When a transaction or a chain of steps was under way, in numbers of events.
struct ActivitySpan
{
    std::uint64_t first = 0; ///< 0: before the events that are known
    std::uint64_t last = 0;
    bool open = false;
    bool urgent = false; ///< it waits, or others wait for it

    void include(EventId);
};

/// The numbers of those that are open, or else of the last active one, and of all that ran beside
/// them. The most important come first. If the sheet shows a request, only its own.
std::vector<std::uint64_t> concurrentAmong(const BoardContext&,
                                           const std::map<std::uint64_t, ActivitySpan>&);

/// A cell that leads to the event, or else to the last change of the state at that path.
CellSource cellWrittenBy(NodeId, EventId, std::string path, std::string tip);

} // namespace lightcone::render
