#include "engine/real/programs/workloads/workload.h"

#include "engine/describe/utf8.h"
#include "engine/real/programs/workloads/generators.h"
#include "engine/real/support/process/program.h"
#include "engine/scenario/parser/suggestion.h"
#include "engine/trace/parsed_number.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>

// To add a workload, add a row with its generator in this file, and a row to the table of workload
// checkers.
namespace lightcone::real::programs {

namespace json = boost::json;

namespace {

json::object nextEcho(Dice& dice, std::uint64_t /*number*/)
{
    return {{"type", "echo"}, {"echo", "Please echo " + std::to_string(dice.below(128))}};
}

json::object nextId(Dice& /*dice*/, std::uint64_t /*number*/)
{
    return {{"type", "generate"}};
}

json::object nextBroadcast(Dice& dice, std::uint64_t number)
{
    return dice.chance(0.5) ? json::object{{"type", "read"}}
                            : json::object{{"type", "broadcast"}, {"message", number}};
}

json::object nextOfSet(Dice& dice, std::uint64_t number)
{
    return dice.chance(0.5) ? json::object{{"type", "read"}}
                            : json::object{{"type", "add"}, {"element", number}};
}

/// Returns a read or an addition. Like Maelstrom, it draws from the same range for both counter
/// workloads, and discards deltas below `minimum`, such as negative ones for a g-counter.
json::object nextOfCounter(Dice& dice, std::int64_t minimum)
{
    while (!dice.chance(0.5)) {
        if (const auto delta = dice.between(-5, 4); delta >= minimum) {
            return {{"type", "add"}, {"delta", delta}};
        }
    }
    return {{"type", "read"}};
}

json::object nextIncrement(Dice& dice, std::uint64_t /*number*/)
{
    return nextOfCounter(dice, 0);
}

json::object nextChange(Dice& dice, std::uint64_t /*number*/)
{
    return nextOfCounter(dice, -5);
}

/// Returns a read, write or cas. The key changes regularly, so that each key's history stays short
/// enough to check.
json::object nextOfStore(Dice& dice, std::uint64_t number)
{
    constexpr std::uint64_t perKey = 66;
    const auto key = number / perKey;
    const auto value = [&] { return dice.below(5); };
    switch (dice.below(3)) {
    case 0:
        return {{"type", "read"}, {"key", key}};
    case 1:
        return {{"type", "write"}, {"key", key}, {"value", value()}};
    default:
        break;
    }
    const auto from = value();
    return {{"type", "cas"}, {"key", key}, {"from", from}, {"to", value()}};
}

using NextRequest = json::object (*)(Dice&, std::uint64_t number);

/// Generates requests from a function whose only state is the number of earlier non-read requests.
class CountingGenerator final : public RequestGenerator
{
public:
    explicit CountingGenerator(NextRequest request)
        : m_request(request)
    {
    }

    json::object next(const Requester& /*requester*/, Dice& dice) override
    {
        auto body = m_request(dice, m_number);
        m_number += body.at("type") == "read" ? 0 : 1;
        return body;
    }

private:
    NextRequest m_request;
    std::uint64_t m_number = 0;
};

template <NextRequest Request>
std::unique_ptr<RequestGenerator> counting(const WorkloadSettings& /*terms*/)
{
    return std::make_unique<CountingGenerator>(Request);
}

constexpr std::array theWorkloads{
    Workload{"echo", "nodes echo each request", 1, false, false, &counting<&nextEcho>},
    Workload{"unique-ids", "nodes generate unique ids", 1, false, false, &counting<&nextId>},
    Workload{"broadcast", "every value reaches every node", 1, true, true,
             &counting<&nextBroadcast>},
    Workload{"g-set", "a grow-only set", 1, false, true, &counting<&nextOfSet>},
    Workload{"g-counter", "a grow-only counter", 1, false, true, &counting<&nextIncrement>},
    Workload{"pn-counter", "a counter with increments and decrements", 1, false, true,
             &counting<&nextChange>},
    Workload{"lin-kv", "a linearizable key-value store", 2, false, false, &counting<&nextOfStore>},
    Workload{"kafka", "logs that clients append to and poll", 1, false, true, &kafkaGenerator},
    Workload{"txn-rw-register", "transactions that read and write registers", 1, false, false,
             &rwRegisterGenerator},
    Workload{"txn-list-append", "transactions that read lists and append to them", 1, false, false,
             &listAppendGenerator},
};

constexpr std::int64_t largestValue = 1'000'000'000;

/// The syntax of a request in a scenario: its type, followed by the values of its fields.
struct RequestForm
{
    std::string_view workload;
    /// An example request. If the example has no value, the user may omit the value too.
    std::string_view sample;
    std::array<std::string_view, 3> fields{};
    std::int64_t minValue = -largestValue;
    std::int64_t maxValue = largestValue;

    [[nodiscard]] std::string_view type() const { return sample.substr(0, sample.find(' ')); }
};

constexpr std::array theForms{
    RequestForm{"echo", "echo hello", {"echo"}},
    RequestForm{"unique-ids", "generate"},
    RequestForm{"broadcast", "broadcast", {"message"}},
    RequestForm{"broadcast", "read"},
    RequestForm{"g-set", "add", {"element"}},
    RequestForm{"g-set", "read"},
    RequestForm{"g-counter", "add 1", {"delta"}, 0, 1000},
    RequestForm{"g-counter", "read"},
    RequestForm{"pn-counter", "add 1", {"delta"}, -1000, 1000},
    RequestForm{"pn-counter", "read"},
    RequestForm{"lin-kv", "write 0 1", {"key", "value"}},
    RequestForm{"lin-kv", "read 0", {"key"}},
    RequestForm{"lin-kv", "cas 0 1 2", {"key", "from", "to"}},
    RequestForm{"kafka", "send 0 1", {"key", "msg"}},
    RequestForm{"kafka", "poll 0 0", {"key", "offset"}},
    RequestForm{"kafka", "commit_offsets 0 0", {"key", "offset"}},
    RequestForm{"kafka", "list_committed_offsets 0", {"key"}},
    RequestForm{"txn-rw-register", "txn r 0 w 0 1"},
    RequestForm{"txn-list-append", "txn r 0 append 0 1"},
};

Result<json::object> fillIn(const RequestForm& form, std::vector<std::string> words,
                            std::int64_t fresh)
{
    const auto count = static_cast<std::size_t>(std::ranges::find(form.fields, std::string_view())
                                                - form.fields.begin());
    if (words.size() == 1 && count == 1 && form.sample == form.type()) {
        words.push_back(std::to_string(fresh));
    }
    if (words.size() != count + 1) {
        return fail(fmt::format("expected a request such as: {}", form.sample));
    }
    json::object body{{"type", form.type()}};
    for (std::size_t i = 0; i < count; ++i) {
        const auto& word = words[i + 1];
        if (form.fields[i] == "echo") {
            body["echo"] = describe::asUtf8(word);
            continue;
        }
        const auto number = trace::parsedNumber<std::int64_t>(word);
        if (!number || *number < form.minValue || *number > form.maxValue) {
            return fail(fmt::format("expected a whole number from {} to {} for {}, found '{}'",
                                    form.minValue, form.maxValue, form.fields[i], word));
        }
        body[form.fields[i]] = *number;
    }
    return Result<json::object>(boost::system::in_place_value, std::move(body));
}

} // namespace

std::unique_ptr<WorkloadChecker> Workload::makeChecker(const WorkloadSettings& terms) const
{
    return analysis::checkers::findWorkloadDefinition(name).value()->makeChecker(terms);
}

std::span<const Workload> workloads()
{
    return theWorkloads;
}

const Workload* findWorkload(std::string_view name)
{
    const auto found = std::ranges::find(theWorkloads, name, &Workload::name);
    return found != theWorkloads.end() ? &*found : nullptr;
}

std::vector<node::RequestCard> requestsOf(const Workload& workload)
{
    std::vector<node::RequestCard> cards;
    for (const auto& form : theForms) {
        if (form.workload == workload.name) {
            cards.push_back({std::string(form.type()),
                             {},
                             std::string(form.sample),
                             {},
                             form.type() == "read"});
        }
    }
    return cards;
}

Result<json::object> readRequest(const Workload& workload, std::string_view words,
                                 std::int64_t fresh)
{
    const auto split = support::process::splitCommand(words);
    const auto type = split ? split->front() : std::string(words);
    std::vector<std::string> known;
    for (const auto& form : theForms) {
        if (form.workload != workload.name) {
            continue;
        }
        if (split && form.type() == type) {
            auto body =
                type == "txn" ? readTransaction(form.sample, *split) : fillIn(form, *split, fresh);
            if (body && workload.name == "kafka") {
                shapeKafkaRequest(*body);
            }
            return body;
        }
        known.emplace_back(form.type());
    }
    return fail(fmt::format("'{}' is not a request of {}: {}", type, workload.name,
                            scenario::parser::suggestion(type, known)));
}

} // namespace lightcone::real::programs
