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
    Cas, ///< writes `value` if the object holds `expected`
    Delete,
    Other, ///< an operation that no model supports; see Operation::name
    Append, ///< appends `value` to a text or a list
    Acquire, ///< takes a mutex
    Release,
    Transaction, ///< reads and writes several registers at once; `value` lists them in EDN
};

/// How an operation ended for its client. Unknown means that the operation may take effect at any
/// later time, or never. An operation that has not ended is also Unknown.
enum class OperationStatus : std::uint8_t { Ok, Failed, Unknown };

/// Operation::error of a read that returned several concurrent values.
inline constexpr std::string_view siblingsError = ":siblings";
/// Operation::error of a response that is no key-value result.
inline constexpr std::string_view foreignReplyError = ":foreign-reply";
/// Operation::name of a delete that removes only the versions which its client names.
inline constexpr std::string_view partialDeleteName = "deleteOver";

/// Keys and values are EDN texts (`1`, `"a"`, `:a`) in a canonical form, so equal values are equal
/// texts. No value means absence: nil.
using Datum = std::optional<SmallText>;

/// One operation of one client.
struct Operation
{
    std::uint64_t process = 0; ///< the client, which runs one operation at a time
    Action action = Action::Read;
    OperationStatus ending = OperationStatus::Unknown;
    /// True for an Ok Cas or Delete that changed nothing, because it found a different value
    /// (`found`) or no value.
    bool missed = false;
    /// True for a Delete that certainly found a value.
    bool deleted = false;
    /// True if the response came from a store that can hold several concurrent values of a key.
    bool hasVersions = false;

    SmallText name{}; ///< as the history calls it: "read", "put"
    SmallText key{}; ///< empty in a history of a single object
    Datum value{}; ///< the value written or appended, or the value that a Read returned
    Datum expected{}; ///< for a Cas
    Datum found{}; ///< see `missed`
    SmallText error{}; ///< why the status is Failed or Unknown, if the history says so

    static constexpr std::uint64_t never = std::numeric_limits<std::uint64_t>::max();
    /// The position of the invocation among all invocations, completions and nemesis events.
    std::uint64_t invoked = 0;
    std::uint64_t closed = never; ///< the position of the completion, or of the client's timeout

    /// Returns the position before which the operation must have taken effect.
    [[nodiscard]] std::uint64_t ended() const
    {
        return ending == OperationStatus::Unknown ? never : closed;
    }
    Instant at{};
    Instant until{}; ///< the instant of `closed`
    EventId request{}; ///< only for a history from a trace
    EventId reply{};
    std::size_t line = 0; ///< for a history from a file: the line of the invocation
    std::size_t lineEnded = 0;
};

/// An entry of the nemesis (Jepsen's fault injector) between the operations.
struct NemesisEvent
{
    std::uint64_t position = 0;
    Instant at{};
    std::string text; ///< the original text, on one line
};

/// The requests of clients and their responses, in the order in which they happened.
class History
{
public:
    /// A deque, because a vector would need 50% more memory while it grows.
    using Operations = boost::container::deque<
        Operation, void,
        boost::container::deque_options_t<boost::container::block_size<std::size_t{128}>>>;

    /// Adds an operation, and returns its index in operations(). The process must have no running
    /// operation.
    std::size_t invoke(Operation);

    /// Adds an operation that began before all others and whose end is unknown.
    std::size_t invokeBefore(Operation);

    /// Ends an operation. For a Read, pass the returned value. Ok and Failed are final. After
    /// Unknown, the process must not invoke further operations.
    void end(std::size_t operation, OperationStatus, Instant, Datum value = {});

    /// Like end(), for a Cas or Delete that found a different value and changed nothing.
    void endMismatched(std::size_t operation, Instant, Datum found);

    void addNemesisEvent(Instant, std::string text);

    [[nodiscard]] const Operations& operations() const { return m_operations; }
    [[nodiscard]] Operation& operation(std::size_t place) { return m_operations[place]; }
    [[nodiscard]] const std::vector<NemesisEvent>& nemesisEvents() const { return m_nemesisEvents; }

    /// Returns true if operations name a key; false for a history of a single register.
    [[nodiscard]] bool keyed() const { return m_keyed; }
    void setKeyed(bool keyed) { m_keyed = keyed; }

    /// Returns true if the initial values are unknown, because clients were active before the
    /// history began.
    [[nodiscard]] bool hasUnknownStart() const { return m_hasUnknownStart; }
    void setUnknownStart(bool began) { m_hasUnknownStart = began; }

    /// Returns the initial value of a key; absent by default.
    [[nodiscard]] const Datum& initialOf(std::string_view key) const;
    /// For keys without their own value.
    [[nodiscard]] const Datum& initial() const { return m_initial; }
    void setInitial(Datum value) { m_initial = std::move(value); }
    void setInitial(std::string_view key, Datum value);

    /// Returns true if operations are missing, so that the history cannot be shown to be correct.
    [[nodiscard]] bool incomplete() const { return m_incomplete; }
    void setIncomplete() { m_incomplete = true; }

    /// Sets a name, as an EDN text, to show instead of the process's number.
    void nameProcess(std::uint64_t process, std::string name);

    /// Returns the process as the history writes it: `3` or `"worker 3"`.
    [[nodiscard]] std::string nameOf(std::uint64_t process) const;

    /// Returns the number of positions, which invocations, completions and nemesis events take.
    [[nodiscard]] std::uint64_t positionCount() const { return m_positionCount; }

private:
    Operations m_operations;
    std::vector<NemesisEvent> m_nemesisEvents;
    std::map<std::uint64_t, std::string> m_processNames;
    Datum m_initial;
    std::map<std::string, Datum, std::less<>> m_initialByKey;
    std::uint64_t m_positionCount = 1; ///< position 0 is reserved for invokeBefore()
    bool m_keyed = true;
    bool m_hasUnknownStart = false;
    bool m_incomplete = false;
};

/// Converts a text to EDN. An integer in canonical form is unchanged; any other text becomes an EDN
/// string.
std::string toDatum(std::string_view text);

/// Reverses toDatum(), for example by removing the quotes from `"a b"`.
std::string plainTextOf(std::string_view datum);

/// Like plainTextOf(), for a value that may be absent. Long values are shortened in the middle.
std::string displayText(const Datum&);

/// Returns a text such as "put x 1", "read x gave 2" or "cas x 1 2 found 3".
std::string describe(const Operation&);

} // namespace lightcone::analysis::history
