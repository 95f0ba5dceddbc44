#include "engine/real/programs/workloads/generators.h"

#include "engine/trace/parsed_number.h"

#include <algorithm>
#include <fmt/format.h>
#include <limits>
#include <map>
#include <utility>

namespace lightcone::real::programs {

namespace json = boost::json;

namespace {

/// Chooses reads and writes on a small set of active keys. Each key is used twice as often as the
/// previous key. A key that has reached its maximum number of writes is replaced by a new key.
class KeyPool
{
public:
    struct KeyAccess
    {
        std::int64_t key = 0;
        std::int64_t value = 0; ///< the value to write, counted from 1 per key; 0 for a read
    };

    explicit KeyPool(const WorkloadSettings& terms)
        : m_maxWrites(terms.maxWritesPerKey)
    {
        constexpr std::int64_t usualKeys = 10;
        while (m_fresh < (terms.keyCount != 0 ? terms.keyCount : usualKeys)) {
            m_active.push_back({m_fresh++});
        }
    }

    KeyAccess next(Dice& dice)
    {
        while (true) {
            const bool writes = dice.chance(0.5);
            std::size_t fromEnd = 0;
            while (dice.chance(0.5)) {
                ++fromEnd;
            }
            auto& active = m_active[m_active.size() - 1 - fromEnd % m_active.size()];
            if (!writes) {
                return {active.key};
            }
            if (active.value < m_maxWrites) {
                return {active.key, ++active.value};
            }
            active = {m_fresh++};
        }
    }

private:
    std::int64_t m_maxWrites;
    std::int64_t m_fresh = 0;
    std::vector<KeyAccess> m_active; ///< the active keys, each with its last written value
};

class TransactionGenerator final : public RequestGenerator
{
public:
    TransactionGenerator(const WorkloadSettings& terms, std::string_view write)
        : m_pool(terms)
        , m_longest(terms.maxTxnLength)
        , m_write(write)
    {
    }

    json::object next(const Requester& /*requester*/, Dice& dice) override
    {
        json::array steps;
        for (auto left = 1 + dice.below(m_longest); left > 0; --left) {
            const auto use = m_pool.next(dice);
            steps.emplace_back(use.value == 0 ? json::array{"r", use.key, nullptr}
                                              : json::array{m_write, use.key, use.value});
        }
        return {{"type", "txn"}, {"txn", std::move(steps)}};
    }

private:
    KeyPool m_pool;
    std::uint32_t m_longest;
    std::string_view m_write;
};

/// Returns the highest offset of each key in the response to a poll.
KafkaOffsets highestPolled(const json::object& answer)
{
    KafkaOffsets highest;
    for (const auto& entry : polledEntriesOf(answer)) {
        if (entry.offset < std::numeric_limits<std::int64_t>::max()) {
            raiseOffset(highest, entry.key, entry.offset);
        }
    }
    return highest;
}

/// Generates the Kafka workload. Clients send messages, poll their assigned keys, and commit the
/// polled offsets. At the end they poll all keys from the start.
class KafkaGenerator final : public RequestGenerator
{
public:
    explicit KafkaGenerator(const WorkloadSettings& terms)
        : m_pool(terms)
    {
    }

    json::object next(const Requester& requester, Dice& dice) override
    {
        constexpr double assignChance = 1.0 / 64;
        constexpr Duration longestLife = std::chrono::seconds(60);
        auto& consumer = m_consumers[requester.client];
        if (consumer.process != requester.process || consumer.crash <= m_now) {
            consumer = {requester.process, m_now + dice.between(Duration::zero(), longestLife)};
        }
        const auto use = m_postponed ? *std::exchange(m_postponed, {}) : m_pool.next(dice);
        const auto key = std::to_string(use.key);
        if (dice.chance(assignChance)) {
            m_postponed = use;
            json::array keys;
            keys.emplace_back(key);
            if (dice.below(3) == 0) {
                addUnseen(key, keys);
            }
            return {{"type", "list_committed_offsets"}, {"keys", std::move(keys)}};
        }
        return use.value == 0 ? withOffsets("poll", consumer.next)
                              : json::object{{"type", "send"}, {"key", key}, {"msg", use.value}};
    }

    std::optional<json::object> followUp(const WorkloadOperation& ended) override
    {
        m_now = ended.until;
        const auto& type = ended.requestBody.at("type");
        auto& consumer = m_consumers[ended.client];
        consumer.fruitless += ended.isFinalRead && type == "poll" ? 1 : 0;
        if (ended.ending != analysis::history::OperationStatus::Ok) {
            return std::nullopt;
        }
        if (const auto* offset = ended.responseBody.if_contains("offset");
            type == "send" && offset != nullptr && offset->is_int64()) {
            raiseOffset(m_sent, std::string(ended.requestBody.at("key").as_string()),
                        offset->get_int64());
        } else if (type == "list_committed_offsets") {
            assign(consumer, ended);
        } else if (const auto highest = highestPolled(ended.responseBody);
                   type == "poll" && !highest.empty()) {
            for (const auto& [key, polled] : highest) {
                consumer.fruitless = polled >= consumer.next[key] ? 0 : consumer.fruitless;
                raiseOffset(consumer.next, key, polled + 1);
                raiseOffset(m_polled, key, polled);
            }
            return withOffsets("commit_offsets", highest);
        }
        return std::nullopt;
    }

    std::optional<json::object> finalRequest(const Requester& requester,
                                             std::uint64_t made) override
    {
        // Maelstrom has time for about this many final polls.
        constexpr std::uint32_t maxFruitless = 50;
        auto& consumer = m_consumers[requester.client];
        if (made == 0) {
            consumer = {};
            for (const auto& each : m_sent) {
                consumer.next[each.first] = 0;
            }
        }
        const bool lacks = std::ranges::any_of(
            m_sent, [&](const auto& each) { return consumer.next[each.first] <= each.second; });
        return lacks && consumer.fruitless < maxFruitless
            ? std::optional(withOffsets("poll", consumer.next))
            : std::nullopt;
    }

private:
    struct Consumer
    {
        std::uint64_t process = 0;
        Instant crash{}; ///< when the consumer "crashes" and forgets its assigned keys
        KafkaOffsets next{}; ///< the next offset to poll for each assigned key
        std::uint32_t fruitless = 0; ///< consecutive final polls that returned no new message
    };

    /// Adds the keys whose newest message nobody has polled.
    void addUnseen(const std::string& except, json::array& keys) const
    {
        for (const auto& [key, offset] : m_sent) {
            const auto polled = m_polled.find(key);
            if (key != except && (polled == m_polled.end() || polled->second < offset)) {
                keys.emplace_back(key);
            }
        }
    }

    /// Assigns the requested keys to the consumer, and starts each new key at offset 0. The
    /// response is ignored, as in Maelstrom: it requests the committed offsets, but looks up each
    /// key in the body instead of in "offsets". So a wrong response cannot mislead a client.
    static void assign(Consumer& consumer, const WorkloadOperation& ended)
    {
        KafkaOffsets next;
        for (const auto& each : ended.requestBody.at("keys").as_array()) {
            const std::string key(each.as_string());
            next[key] = consumer.next[key];
        }
        consumer.next = std::move(next);
    }

    KeyPool m_pool;
    /// An access that was postponed, because its key is being assigned first.
    std::optional<KeyPool::KeyAccess> m_postponed;
    std::map<std::uint32_t, Consumer> m_consumers;
    KafkaOffsets m_sent; ///< the highest offset sent for each key
    KafkaOffsets m_polled;
    Instant m_now{};
};

} // namespace

std::unique_ptr<RequestGenerator> kafkaGenerator(const WorkloadSettings& terms)
{
    return std::make_unique<KafkaGenerator>(terms);
}

std::unique_ptr<RequestGenerator> listAppendGenerator(const WorkloadSettings& terms)
{
    return std::make_unique<TransactionGenerator>(terms, "append");
}

std::unique_ptr<RequestGenerator> rwRegisterGenerator(const WorkloadSettings& terms)
{
    return std::make_unique<TransactionGenerator>(terms, "w");
}

Result<json::object> readTransaction(std::string_view sample, const std::vector<std::string>& words)
{
    const auto wrong = fail(fmt::format("expected a request such as: {}", sample));
    const std::string_view write = sample.contains("append") ? "append" : "w";
    json::array steps;
    for (std::size_t i = 1; i < words.size();) {
        const auto& verb = words[i++];
        json::array step{verb, nullptr, nullptr};
        for (std::size_t part = 1; part <= (verb == write ? 2U : 1U); ++part, ++i) {
            if (i == words.size() || (verb != write && verb != "r")) {
                return wrong;
            }
            const auto number = trace::parsedNumber<std::int64_t>(words[i]);
            if (!number) {
                return wrong;
            }
            step[part] = *number;
        }
        steps.emplace_back(std::move(step));
    }
    if (steps.empty()) {
        return wrong;
    }
    return Result<json::object>(boost::system::in_place_value,
                                json::object{{"type", "txn"}, {"txn", std::move(steps)}});
}

json::object withOffsets(std::string_view type, const KafkaOffsets& offsets)
{
    json::object members;
    for (const auto& [key, offset] : offsets) {
        members[key] = offset;
    }
    return {{"type", type}, {"offsets", std::move(members)}};
}

void raiseOffset(KafkaOffsets& offsets, const std::string& key, std::int64_t offset)
{
    auto& known = offsets.try_emplace(key, offset).first->second;
    known = std::max(known, offset);
}

std::vector<PolledEntry> polledEntriesOf(const json::object& answer)
{
    std::vector<PolledEntry> entries;
    const auto* logs = memberOf(answer, "msgs").if_object();
    if (logs == nullptr) {
        return entries;
    }
    for (const auto& log : *logs) {
        if (!log.value().is_array()) {
            continue;
        }
        for (const auto& entry : log.value().get_array()) {
            const auto* parts = entry.if_array();
            if (parts != nullptr && !parts->empty() && parts->front().is_int64()) {
                entries.push_back({log.key(), parts->front().get_int64(), *parts});
            }
        }
    }
    return entries;
}

void shapeKafkaRequest(json::object& body)
{
    const std::string type(body.at("type").as_string());
    const auto key = std::to_string(body.at("key").as_int64());
    if (type == "send") {
        body["key"] = key;
    } else if (type == "list_committed_offsets") {
        body.erase("key");
        body["keys"].emplace_array().emplace_back(key);
    } else {
        body = withOffsets(type, {{key, body.at("offset").as_int64()}});
    }
}

} // namespace lightcone::real::programs
