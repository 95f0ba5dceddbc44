#include "engine/scenario/parser/load.h"

#include "engine/core/dice.h"
#include "engine/describe/generated_keys.h"
#include "engine/describe/naming.h"
#include "engine/scenario/parser/plan.h"
#include "engine/scenario/parser/workload.h"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>
#include <optional>

namespace lightcone::scenario::parser {
namespace {

/// The settings of a load line.
struct LoadModel
{
    std::uint32_t clients = 16;
    bool open = false;
    std::optional<double> rate{}; ///< requests per second of all clients together
    bool unbounded = false; ///< rate=max
    std::optional<sim::Loop> arrivals{};
    std::optional<sim::LatencyModel> think{};
    Duration duration{}; ///< zero: until `load stop`
    node::WorkloadPlan workload{};
    std::optional<node::KeptContents> kept{}; ///< `values=`, which overrides the mix
    std::uint64_t seed = 0; ///< seeds the load's random numbers, together with the run's seed
};

template <class T>
std::optional<T> numberOf(std::string_view text, T minimum, T maximum)
{
    T value{};
    const auto* end = text.data() + text.size();
    const auto [last, error] = std::from_chars(text.data(), end, value);
    const bool good = error == std::errc{} && last == end && value >= minimum && value <= maximum;
    return good ? std::optional(value) : std::nullopt;
}

/// The protocol and the cluster that a load's settings refer to.
struct LoadContext
{
    const node::Protocol& protocol;
    const describe::NodeNames& names;
    std::optional<std::uint32_t> clients{}; ///< the number of clients in a simulated cluster
    node::SetupPtr setup{}; ///< nullptr if unknown
    std::string_view defaultMix{}; ///< empty: the protocol's first request
};

/// Reads the settings of one line. Errors are thrown; the caller catches them.
class LoadSettingsReader
{
public:
    LoadSettingsReader(const LoadContext& context, const std::vector<Setting>& settings)
        : m_context(context)
        , m_settings(settings)
    {
        m_model.clients = context.clients.value_or(m_model.clients);
        for (const auto& setting : settings) {
            read(setting);
        }
        checkConsistency();
        if (m_model.workload.mix.empty()) {
            auto mix = context.defaultMix.empty()
                ? plainMix(context.protocol, context.names, context.setup)
                : parseMix(context.defaultMix, context.protocol, context.names);
            if (!mix) {
                throw mix.error();
            }
            m_model.workload.mix = std::move(*mix);
        }
    }

    [[nodiscard]] const LoadModel& model() const { return m_model; }

    [[nodiscard]] node::WorkloadPtr workload(const Dice& dice, const std::string& keyPrefix) const
    {
        auto plan = m_model.workload;
        plan.dice = dice;
        plan.keyPrefix = keyPrefix;
        for (auto& share : plan.mix) {
            share.kept = m_model.kept.value_or(share.kept);
        }
        auto made = node::Workload::make(m_context.protocol, std::move(plan));
        if (!made) {
            throw made.error();
        }
        return std::move(*made);
    }

    [[nodiscard]] node::Loop loop() const
    {
        return m_model.open ? m_model.arrivals.value_or(node::Loop::Poisson) : node::Loop::Closed;
    }

    /// Returns the time between two requests: of one client in a closed loop, or of all clients
    /// together in an open loop.
    [[nodiscard]] Duration interval(double rate) const
    {
        const auto sharers = m_model.open ? 1.0 : static_cast<double>(m_model.clients);
        return std::max(Duration(static_cast<std::int64_t>(1e9 * sharers / rate)), Duration(1));
    }

private:
    void read(const Setting& setting)
    {
        if (setting.key == "clients") {
            constexpr std::uint32_t maxReal = 100'000;
            const auto maximum = m_context.clients.value_or(maxReal);
            m_model.clients = number<std::uint32_t>(
                setting, 1, maximum,
                "a number of clients from 1 to " + std::to_string(maximum)
                    + (m_context.clients ? " (the cluster line's clients=)" : ""));
        } else if (setting.key == "loop") {
            m_model.open = setting.value == "open";
            if (!m_model.open && setting.value != "closed") {
                wrong(setting, "open or closed");
            }
        } else if (setting.key == "rate") {
            readRate(setting);
        } else if (setting.key == "arrivals") {
            m_model.arrivals = setting.value == "even" ? sim::Loop::Even : sim::Loop::Poisson;
            if (setting.value != "even" && setting.value != "poisson") {
                wrong(setting, "poisson or even");
            }
        } else if (setting.key == "duration") {
            const auto time = parseDuration(setting.value);
            if (!time || *time <= Duration::zero()) {
                wrong(setting, "a duration such as 2s");
            }
            m_model.duration = *time;
        } else {
            readWhat(setting);
        }
    }

    [[noreturn]] static void wrong(const Setting& setting, const std::string& expected)
    {
        throw failAt(setting.valuePosition,
                     "expected " + expected + " for '" + setting.key + "', found '"
                         + setting.value.substr(0, 40) + "'");
    }

    template <class T>
    static T number(const Setting& setting, T minimum, T maximum, const std::string& expected)
    {
        const auto value = numberOf<T>(setting.value, minimum, maximum);
        if (!value) {
            wrong(setting, expected);
        }
        return *value;
    }

    void readRate(const Setting& setting)
    {
        m_model.unbounded = setting.value == "max";
        m_model.rate.reset();
        if (m_model.unbounded) {
            return;
        }
        const auto rate = parseRate(setting.value);
        if (!rate) {
            wrong(setting, "a rate above 0.001/s and up to 1000000000/s, such as 200/s, or max");
        }
        m_model.rate = *rate;
    }

    /// Reads the mix of requests and the choice of keys.
    void readWhat(const Setting& setting)
    {
        auto& workload = m_model.workload;
        const auto take = [&](auto parsed, auto& into) {
            if (!parsed) {
                throw failAt(setting.valuePosition, setting.key + ": " + parsed.error().message);
            }
            into = std::move(*parsed);
        };
        if (setting.key == "mix") {
            auto mix = parseMix(setting.value, m_context.protocol, m_context.names);
            if (!mix) {
                throw failAt(setting.valuePosition, mix.error().message);
            }
            workload.mix = std::move(*mix);
        } else if (setting.key == "think") {
            m_model.think.emplace();
            take(sim::parseLatency(setting.value), *m_model.think);
        } else if (setting.key == "distribution") {
            take(parseKeyChoice(setting.value), workload.choice);
        } else if (setting.key == "keys" && setting.value == "written") {
            workload.keys = 0;
        } else if (setting.key == "keys") {
            workload.keys = number<std::uint64_t>(
                setting, 1, 1'000'000'000, "a number of keys from 1 to 1000000000, or written");
        } else if (setting.key == "values") {
            if (setting.value != "unique" && setting.value != "written") {
                wrong(setting, "unique or written");
            }
            m_model.kept =
                setting.value == "unique" ? node::KeptContents::None : node::KeptContents::All;
        } else if (setting.key == "length") {
            workload.length = number<std::size_t>(setting, 0, 1U << 20,
                                                  "a number of characters from 0 to 1048576");
        } else {
            m_model.seed =
                number<std::uint64_t>(setting, 0, UINT64_MAX, "a whole number of zero or more");
        }
    }

    /// Rejects settings that contradict each other.
    void checkConsistency() const
    {
        if (m_model.open && m_model.unbounded) {
            throw failAt(positionOf("rate"),
                         "an open loop needs a rate such as rate=200/s; use loop=closed to send "
                         "each request when the previous one completes");
        }
        if (m_model.open && m_model.think) {
            throw failAt(positionOf("think"), "think= requires loop=closed");
        }
        if (!m_model.open && m_model.arrivals) {
            throw failAt(positionOf("arrivals"), "arrivals= requires loop=open");
        }
        if (m_model.kept == node::KeptContents::All && m_model.workload.length > 0) {
            throw failAt(positionOf("length"), "length= requires values=unique");
        }
    }

    [[nodiscard]] SourcePosition positionOf(std::string_view key) const
    {
        return std::ranges::find(m_settings, key, &Setting::key)->position;
    }

    const LoadContext& m_context;
    const std::vector<Setting>& m_settings;
    LoadModel m_model;
};

sim::Load simulated(const LoadSettingsReader& reader, const Dice& dice)
{
    const auto& model = reader.model();
    sim::Load load;
    for (std::uint32_t i = 1; i <= model.clients; ++i) {
        load.clients.push_back(clientId(i));
    }
    load.workload = reader.workload(dice.fork(0x10AD + model.seed), "k");
    load.duration = model.duration;
    load.loop = reader.loop();
    load.think = model.think.value_or(sim::LatencyModel{});
    // With a think time there is no default rate.
    constexpr double usual = 100;
    const bool paced = !model.unbounded && (!model.think || model.rate);
    load.interval = paced ? reader.interval(model.rate.value_or(usual)) : Duration::zero();
    load.dice = dice.fork(0x7A11 + model.seed);
    return load;
}

node::LoadPlan real(const LoadSettingsReader& reader, const std::string& keyPrefix)
{
    const auto& model = reader.model();
    if (model.open && !model.rate) {
        throw fail("an open loop needs a rate, such as 200/s");
    }
    const Dice dice(model.seed);
    node::LoadPlan load;
    load.clients = model.clients;
    load.workload = reader.workload(dice.fork(1), keyPrefix);
    load.lasts = model.duration;
    load.loop = reader.loop();
    load.interval = model.rate ? reader.interval(*model.rate) : Duration::zero();
    if (model.think) {
        load.think = [think = *model.think](Dice& own) { return think.draw(own); };
    }
    load.dice = dice.fork(2);
    return load;
}

/// Collects the keys of a request, as node::Workload finds them.
void collectRequestKeys(const describe::Value& value, bool isKey,
                        std::vector<describe::Value>& keys)
{
    using describe::ShapeKind;
    const auto kind = value.kind();
    if (isKey && (kind == ShapeKind::Text || kind == ShapeKind::Int || kind == ShapeKind::UInt)) {
        keys.push_back(value);
    }
    const auto& children = value.children();
    for (std::size_t i = 0; i < children.size(); ++i) {
        const bool childIsKey = kind == ShapeKind::Record
            ? value.shape()->fields[i].facet == describe::Facet::Key
            : isKey && (kind != ShapeKind::Map || i % 2 == 0);
        collectRequestKeys(children[i], childIsKey, keys);
    }
}

/// Returns true if the request has keys, and a load can give each of them its own prefix.
bool hasOnlyTextKeys(const describe::Value& request)
{
    std::vector<describe::Value> keys;
    collectRequestKeys(request, false, keys);
    return !keys.empty() && std::ranges::all_of(keys, [](const describe::Value& key) {
        return key.kind() == describe::ShapeKind::Text;
    });
}

/// Refuses a mix with a request that can change anything but the load's own keys.
void checkKeepsToOwnKeys(const node::WorkloadPlan& workload, const LoadTarget& target)
{
    for (const auto& share : workload.mix) {
        const auto& request = *std::ranges::find(target.protocol.card().requests,
                                                 describe::enumeratorName(share.sample.name()),
                                                 &node::RequestCard::name);
        if (!request.readOnly && (workload.keys == 0 || !hasOnlyTextKeys(share.sample))) {
            throw fail(fmt::format("generated '{}' requests would change this cluster's own data: "
                                   "name the requests that you want, as in {}",
                                   request.name,
                                   fmt::format("{}\"{{{}}}\"", target.mixSyntax, request.sample)));
        }
    }
}

} // namespace

Result<sim::Action> loadOf(const Load& load, const Plan& plan)
{
    if (load.stop) {
        return sim::Action(sim::StopLoad{});
    }
    try {
        const auto names = plan.about.names();
        const LoadContext context{*plan.protocol, names, plan.settings.clients, plan.setup};
        return sim::Action(
            simulated(LoadSettingsReader(context, load.settings), Dice(plan.settings.seed)));
    } catch (const Error& error) {
        return error;
    }
}

Result<node::LoadPlan> liveLoadOf(const std::vector<Setting>& settings, const LoadTarget& target)
{
    try {
        const LoadContext context{
            target.protocol, target.names, {}, target.setup, target.defaultMix};
        const LoadSettingsReader reader(context, settings);
        if (!target.isOwn && !std::ranges::contains(settings, "mix", &Setting::key)) {
            checkKeepsToOwnKeys(reader.model().workload, target);
        }
        return real(reader,
                    target.keyPrefix.value_or(
                        std::string(target.isOwn ? "k" : describe::generatedKeyPrefix)));
    } catch (const Error& error) {
        return fail(error.message);
    }
}

} // namespace lightcone::scenario::parser
