#pragma once

#include "engine/analysis/history/small_text.h"
#include "engine/core/ids.h"
#include "engine/core/time.h"

#include <boost/container/deque.hpp>

#include <cstddef>
#include <cstdint>
#include <limits>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::analysis::history {

/// The effect of an operation on its object.
enum class Action : std::uint8_t {
    Read,
    Write,
    Cas, ///< writes `value` where the object holds `expected`
    Delete,
    Other, ///< an operation that no model knows; see Operation::name
    Append, ///< appends `value` to a text or a list
    Acquire, ///< takes a mutex
    Release,
    Transaction, ///< reads and writes several registers at once; `value` lists them in EDN
};

/// How an operation ended for its client. Unknown: it may have happened at any later time, or
/// never. An operation that has not ended is unknown too.
enum class OperationStatus : std::uint8_t { Ok, Failed, Unknown };

/// Keys and values are EDN texts (`1`, `"a"`, `:a`) in a canonical form, so equal values are equal
/// texts. No value means absence: nil.
using Datum = std::optional<SmallText>;

/// One operation of one client.
struct Operation
{
    std::uint64_t process = 0; ///< the client, which runs one operation at a time
    Action action = Action::Read;
    OperationStatus ending = OperationStatus::Unknown;
    /// An ok Cas or Delete that found another value (`found`) or none, and changed nothing.
    bool missed = false;
    /// A Delete that certainly found a value.
    bool deleted = false;

    SmallText name{}; ///< as the history calls it: "read", "put"
    SmallText key{}; ///< empty in a history of a single object
    Datum value{}; ///< the value that it writes or appends, or that a Read returned
    Datum expected{}; ///< for a Cas
    Datum found{}; ///< see `missed`
    SmallText error{}; ///< why it failed or is unknown, if the history says so

    static constexpr std::uint64_t never = std::numeric_limits<std::uint64_t>::max();
    std::uint64_t invoked = 0; ///< its position among all invocations, endings and marks of the
                               ///< history
    std::uint64_t closed = never; ///< the same for its end, or for the moment when the client gave
                                  ///< up

    /// The position before which it must have happened.
    [[nodiscard]] std::uint64_t ended() const
    {
        return ending == OperationStatus::Unknown ? never : closed;
    }
    Instant at{};
    Instant until{}; ///< the instant of `closed`
    EventId request{}; ///< in a trace
    EventId reply{};
    std::size_t line = 0; ///< in a file: the line of its invocation
    std::size_t lineEnded = 0;
};

/// Another event between the operations: a line of the nemesis.
struct NemesisEvent
{
    std::uint64_t position = 0;
    Instant at{};
    std::string text; ///< as it was written, one line
};

/// The requests of clients and their answers, in the order in which they happened.
class History
{
public:
    /// In blocks, because a vector would need half as much memory again while it grows.
    using Operations = boost::container::deque<
        Operation, void,
        boost::container::deque_options_t<boost::container::block_size<std::size_t{128}>>>;

    /// Adds an operation of a process that has none running. Returns its index in operations().
    std::size_t invoke(Operation);

    /// Adds an operation that began before all others and whose end is unknown.
    std::size_t invokeBefore(Operation);

    /// Ends an operation. A Read has the value that it returned. The result is final, except
    /// Unknown, after which the process must not continue.
    void end(std::size_t operation, OperationStatus, Instant, Datum value = {});

    /// The same for a Cas or Delete that found another value and changed nothing.
    void endMismatched(std::size_t operation, Instant, Datum found);

    void addNemesisEvent(Instant, std::string text);

    [[nodiscard]] const Operations& operations() const { return m_operations; }
    [[nodiscard]] Operation& operation(std::size_t place) { return m_operations[place]; }
    [[nodiscard]] const std::vector<NemesisEvent>& nemesisEvents() const { return m_nemesisEvents; }

    /// Whether operations name a key; a history of a single register does not.
    [[nodiscard]] bool keyed() const { return m_keyed; }
    void setKeyed(bool keyed) { m_keyed = keyed; }

    /// The initial values are unknown, because clients were already active.
    [[nodiscard]] bool hasUnknownStart() const { return m_hasUnknownStart; }
    void setUnknownStart(bool began) { m_hasUnknownStart = began; }

    /// The initial value of a key: none by default.
    [[nodiscard]] const Datum& initialOf(std::string_view key) const;
    [[nodiscard]] const Datum& initial() const { return m_initial; } ///< of all other keys
    void setInitial(Datum value) { m_initial = std::move(value); }
    void setInitial(std::string_view key, Datum value);

    /// Operations are missing, so it cannot be shown to hold.
    [[nodiscard]] bool incomplete() const { return m_incomplete; }
    void setIncomplete() { m_incomplete = true; }

    /// Gives a process a name, an EDN text, instead of its number.
    void nameProcess(std::uint64_t process, std::string name);

    /// The process as the history writes it: `3`, `"worker 3"`.
    [[nodiscard]] std::string nameOf(std::uint64_t process) const;

    /// The number of invocations, endings and marks.
    [[nodiscard]] std::uint64_t positionCount() const { return m_positionCount; }

private:
    Operations m_operations;
    std::vector<NemesisEvent> m_nemesisEvents;
    std::map<std::uint64_t, std::string> m_processNames;
    Datum m_initial;
    std::map<std::string, Datum, std::less<>> m_initialByKey;
    std::uint64_t m_positionCount = 1; ///< 0 is before all others
    bool m_keyed = true;
    bool m_hasUnknownStart = false;
    bool m_incomplete = false;
};

/// A canonical number stays as it is; any other text becomes an EDN string.
std::string toDatum(std::string_view text);

/// The text that datum() was made from: `"a b"` is a b.
std::string plainTextOf(std::string_view datum);

/// The same for a value that may be absent. Long values are shortened in the middle.
std::string displayText(const Datum&);

/// "put x 1", "read x gave 2", "cas x 1 2 found 3".
std::string describe(const Operation&);

} // namespace lightcone::analysis::history
