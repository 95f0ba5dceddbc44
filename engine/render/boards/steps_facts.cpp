#include "engine/render/boards/steps_facts.h"

#include "engine/analysis/requests/card_texts.h"

#include <algorithm>

namespace lightcone::render {

namespace {

/// The plans, with the members that they name.
struct StepPlans
{
    std::vector<StepChain> chains{};
    std::map<std::pair<NodeId, std::string>, std::string> values{}; ///< at the first start
};

StepPlans stepPlansOf(const BoardContext& context)
{
    const auto text = CardValue(context, &context.about.parameters)["plan"].text();
    const auto parsed =
        analysis::requests::stepPlansIn(text, context.about.card.pictures, context.card);
    const auto nodeNamed = [&](std::string_view name) {
        const auto found =
            std::ranges::find_if(context.about.members, [&](const node::Member& member) {
                return context.ownNameOf(member.id) == name;
            });
        return found != context.about.members.end() ? found->id : NodeId{};
    };
    StepPlans plans;
    for (const auto& chain : parsed.chains) {
        auto& steps = plans.chains.emplace_back(StepChain{chain.type}).steps;
        for (const auto& step : chain.steps) {
            steps.push_back({step.name, nodeNamed(step.member), step.isUndoable, step.isPivot});
        }
    }
    for (const auto& each : parsed.values) {
        plans.values[{nodeNamed(each.member), each.key}] = each.value;
    }
    return plans;
}

class StepReader
{
public:
    StepReader(const BoardContext& context, StepPlans plans)
        : m_context(context)
        , m_plans(std::move(plans))
        , m_past(pastEventsOf(
              context,
              {"begin", "ask", "askUndo", "lockedOut", "fails", "undoFails", "record", "end"}))
    {
    }

    StepFacts read(std::size_t maximum)
    {
        for (const auto& event : m_past.events) {
            replay(event);
        }
        for (const auto& node : m_context.state.nodes) {
            for (const auto& run : CardValue(m_context, &node.state)["chains"].elements()) {
                noteRun(run);
            }
        }
        if (m_lifetimes.empty()) {
            noteEntriesAlone();
        }
        StepFacts facts;
        auto numbers = concurrentAmong(m_context, m_lifetimes);
        facts.hidden = numbers.size() - std::min(numbers.size(), maximum);
        numbers.resize(numbers.size() - facts.hidden);
        for (const auto number : numbers) {
            facts.chains.push_back(m_chains[number]);
        }
        if (!m_context.options.request) {
            addOtherTypes(facts.chains, maximum);
        } else if (facts.chains.empty()) {
            std::copy_n(m_plans.chains.begin(), std::min(maximum, m_plans.chains.size()),
                        std::back_inserter(facts.chains));
        }
        std::ranges::stable_sort(facts.chains, {},
                                 [](const StepChain& chain) { return chain.number - 1; });
        auto since = m_context.state.event.value + 1;
        for (auto& chain : facts.chains) {
            if (chain.number != 0) {
                since = std::min(since, m_lifetimes[chain.number].first);
                readStates(chain);
            }
        }
        for (const auto* node : m_context.members("services")) {
            facts.numbers[node->id] = numbersOf(*node, since);
        }
        return facts;
    }

private:
    using Is = StepExecution::Is;

    /// The chain that a value is about. nullptr if neither it nor an earlier one names a plan.
    StepChain* chainOf(const CardValue& value)
    {
        const auto number = value["number"].number();
        if (const auto known = m_chains.find(number); known != m_chains.end()) {
            return &known->second;
        }
        const auto plan = std::ranges::find(m_plans.chains, value["type"].text(), &StepChain::type);
        if (number == 0 || plan == m_plans.chains.end()) {
            return nullptr;
        }
        auto& chain = m_chains[number] = *plan;
        chain.number = number;
        m_lifetimes[number];
        return &chain;
    }

    /// A value names its step, or gives its index.
    static ChainStep* stepOf(StepChain& chain, const CardValue& value)
    {
        const auto given = value["step"];
        if (const auto index = numberIn(given.get())) {
            return *index < chain.steps.size() ? &chain.steps[*index] : nullptr;
        }
        const auto found = std::ranges::find(chain.steps, given.text(), &ChainStep::name);
        return found != chain.steps.end() ? &*found : nullptr;
    }

    static StepChain::End endOf(const CardValue& value)
    {
        return value.is("isCompleted")  ? StepChain::End::Completed
            : value.is("isCompensated") ? StepChain::End::Compensated
                                        : StepChain::End::Open;
    }

    void replay(const PastEvent& event)
    {
        const auto meaning = event.meaning;
        const CardValue whole(m_context, &event.value);
        const auto value = meaning == "begin" ? whole["begun"]
            : meaning == "record"             ? whole["entry"]
                                              : whole;
        auto* chain = chainOf(value);
        if (chain == nullptr || isGone(event)) {
            return;
        }
        m_lifetimes[chain->number].include(event.id);
        chain->end = meaning == "end" ? endOf(value) : chain->end;
        auto* step = stepOf(*chain, value);
        if (step == nullptr) {
            return;
        }
        auto& action = meaning == "askUndo" || meaning == "undoFails" ? step->undo : step->action;
        if (meaning == "record") {
            auto& written = takeEntry(*step, value);
            written.event = event.id;
            written.writeStatus = event.writeStatus;
            return;
        }
        // Earlier attempts may lie before the events that are read.
        const auto attempt = value["attempt"].number();
        if (meaning == "ask" || meaning == "askUndo") {
            action.asks = std::max(action.asks + 1, attempt);
            action.is = action.is == Is::Ahead ? Is::Asked : action.is;
        } else {
            action.failures = std::max(action.failures + 1, attempt);
            action.lockedOut = meaning == "lockedOut";
            action.reason = value["reason"].text();
        }
        action.event = action.is == Is::Asked ? event.id : action.event;
    }

    /// Whether it is a write that a crash took, and its node has started without it.
    [[nodiscard]] bool isGone(const PastEvent& event) const
    {
        const auto* node = m_context.state.node(event.node);
        return event.writeStatus == WriteStatus::Lost && node != nullptr
            && node->life != trace::Life::Crashed;
    }

    /// Takes over what a service says of its step. Returns the deed that came last.
    static StepExecution& takeEntry(ChainStep& step, const CardValue& entry)
    {
        for (const auto& touch : entry["touches"].elements()) {
            if (touch.is("isKept") && step.read.empty()) {
                step.read = touch["value"].text();
                step.dirty = touch.is("isDirty");
            }
        }
        if (entry.is("isRefused")) {
            step.action.is = Is::Refused;
            step.action.reason = entry["reason"].text();
            return step.action;
        }
        if (entry.is("isWithdrawn")) {
            step.action.is = step.undo.is = Is::Withdrawn;
            return step.undo;
        }
        step.action.is = step.action.is == Is::Refused ? Is::Refused : Is::Done;
        if (entry.is("isDone")) {
            return step.action;
        }
        step.undo.is = entry.is("isParked") ? Is::Parked : Is::Done;
        if (step.undo.is == Is::Parked) {
            step.undo.failures = entry["tries"].number();
            step.undo.reason = entry["reason"].text();
        }
        return step.undo;
    }

    void noteRun(const CardValue& run)
    {
        if (auto* chain = chainOf(run)) {
            chain->end = endOf(run);
            m_lifetimes[chain->number].open = chain->end == StepChain::End::Open;
        }
    }

    /// For a source that does not tell the state of the node where the chains begin.
    void noteEntriesAlone()
    {
        for (const auto& node : m_context.state.nodes) {
            for (const auto& entry : CardValue(m_context, &node.state)["entries"].elements()) {
                chainOf(entry);
            }
        }
    }

    /// While there is room, each other type shows its newest chain, or its plan.
    void addOtherTypes(std::vector<StepChain>& chains, std::size_t maximum) const
    {
        for (const auto& plan : m_plans.chains) {
            if (chains.size() >= maximum
                || std::ranges::find(chains, plan.type, &StepChain::type) != chains.end()) {
                continue;
            }
            const auto newest = std::find_if(m_chains.rbegin(), m_chains.rend(), [&](auto& each) {
                return each.second.type == plan.type;
            });
            chains.push_back(newest != m_chains.rend() ? newest->second : plan);
        }
    }

    void readStates(StepChain& chain) const
    {
        std::vector<CardValue> marks;
        std::uint64_t tries = 0;
        for (const auto& node : m_context.state.nodes) {
            const CardValue state(m_context, &node.state);
            for (const auto* meaning : {"entries", "attempts", "chains"}) {
                for (const auto& each : state[meaning].elements()) {
                    if (each["number"].number() != chain.number) {
                        continue;
                    }
                    auto* step = stepOf(chain, each);
                    if (meaning == std::string_view("chains")) {
                        marks = each["marks"].elements();
                        tries = each["tries"].number();
                    } else if (step != nullptr && meaning == std::string_view("entries")) {
                        takeEntry(*step, each);
                    } else if (step != nullptr) {
                        auto& action = each.is("isUndo") ? step->undo : step->action;
                        action.is = Is::Asked;
                        action.failures = each["tries"].number();
                    }
                }
            }
        }
        for (std::size_t i = 0; i < std::min(marks.size(), chain.steps.size()); ++i) {
            takeMark(chain.steps[i], marks[i], tries);
        }
        if (marks.empty()) {
            conclude(chain);
        }
    }

    /// What the chain's leader knows fills the gaps in what the services say. `tries` are its
    /// attempts at the step that is under way.
    static void takeMark(ChainStep& step, const CardValue& mark, std::uint64_t tries)
    {
        auto& action = step.action;
        auto& undo = step.undo;
        if (mark.is("isAsked")) {
            action.asks = std::max(action.asks, tries);
            action.unanswered = action.is == Is::Done;
            action.is = action.is == Is::Ahead ? Is::Asked : action.is;
        } else if (mark.is("isParked")) {
            undo.is = undo.is == Is::Done ? Is::Done : Is::Parked;
        } else if (mark.is("isUndoing")) {
            undo.asks = std::max(undo.asks, tries);
            undo.is = undo.is == Is::Ahead ? Is::Asked : undo.is;
        } else if (mark.is("isRefused") && action.is <= Is::Asked) {
            action.is = Is::Refused;
            undo.is = undo.is == Is::Asked ? Is::Ahead : undo.is;
        } else if (mark.is("isDone") || mark.is("isUndone")) {
            action.is = action.is <= Is::Asked ? Is::Done : action.is;
            undo.is = mark.is("isUndone") && step.undoable ? Is::Done : undo.is;
        }
    }

    /// Without a leader nobody says which step is next. It follows from the others.
    void conclude(StepChain& chain) const
    {
        for (auto& step : chain.steps) {
            const auto* node = m_context.state.node(step.node);
            if (step.action.is <= Is::Asked && chain.end == StepChain::End::Completed) {
                step.action.is = Is::Done;
            } else if (step.action.is == Is::Ahead && (node == nullptr || !node->state.exists())) {
                step.action.is = Is::Unknown;
            }
        }
        const auto next = std::ranges::find_if(
            chain.steps, [](const ChainStep& step) { return step.action.is != Is::Done; });
        if (chain.end == StepChain::End::None && next != chain.steps.end()
            && next->action.is <= Is::Asked
            && std::ranges::all_of(m_context.state.nodes, [](const auto& node) {
                   return isClient(node.id) || node.state.exists();
               })) {
            chain.end = StepChain::End::Forgotten;
            next->action.is = Is::Ahead;
        }
        if (chain.end != StepChain::End::Open || next == chain.steps.end()) {
            return;
        }
        if (next->action.is == Is::Ahead) {
            next->action.is = Is::Asked;
        }
        const bool turned = next->action.is == Is::Refused || next->action.is == Is::Withdrawn;
        const auto last = std::find_if(
            std::make_reverse_iterator(next), chain.steps.rend(),
            [](const ChainStep& step) { return step.undoable && step.undo.is != Is::Done; });
        if (turned && last != chain.steps.rend() && last->undo.is == Is::Ahead) {
            last->undo.is = Is::Asked;
        }
    }

    [[nodiscard]] std::vector<StepNumber> numbersOf(const trace::NodeState& node,
                                                    std::uint64_t since) const
    {
        const auto changed = changesOf(node.id, since);
        const auto pending = CardValue(m_context, &node.state)["pending"].elements();
        const CardValue store(m_context, m_context.field(node, "store", describe::Facet::Store));
        std::vector<StepNumber> numbers;
        for (const auto& [key, value] : store.pairs()) {
            StepNumber number{key.text()};
            if (const auto found = changed.find(number.key); found != changed.end()) {
                number.values = found->second;
            }
            if (number.values.empty() || number.values.back() != value.text()) {
                number.values.push_back(value.text());
            }
            number.pending = std::ranges::any_of(
                pending, [&](const CardValue& each) { return each.text() == number.key; });
            numbers.push_back(std::move(number));
        }
        std::stable_partition(numbers.begin(), numbers.end(), [](const StepNumber& number) {
            return number.values.size() > 1 || number.pending;
        });
        return numbers;
    }

    /// By key: its value at that event, and all later ones.
    [[nodiscard]] std::map<std::string, std::vector<std::string>>
    changesOf(NodeId node, std::uint64_t since) const
    {
        std::map<std::string, std::vector<std::string>> changed;
        for (const auto& event : m_past.events) {
            if (event.node != node || event.meaning != "record" || isGone(event)) {
                continue;
            }
            for (const auto& change : CardValue(m_context, &event.value)["changes"].elements()) {
                const auto key = change["key"].text();
                auto& values = changed[key];
                if (event.id.value < since) {
                    values.clear();
                } else if (values.empty()) {
                    const auto first = m_plans.values.find({node, key});
                    values.push_back(!m_past.knowsAllOf(node)            ? "?"
                                         : first != m_plans.values.end() ? first->second
                                                                         : "");
                }
                values.push_back(change["value"].text());
            }
        }
        return changed;
    }

    const BoardContext& m_context;
    StepPlans m_plans;
    PastEvents m_past;
    std::map<std::uint64_t, StepChain> m_chains{};
    std::map<std::uint64_t, Lifetime> m_lifetimes{};
};

} // namespace

StepFacts stepFactsOf(const BoardContext& context, std::size_t maximum)
{
    auto plans = stepPlansOf(context);
    return plans.chains.empty() ? StepFacts{} : StepReader(context, std::move(plans)).read(maximum);
}

} // namespace lightcone::render
