#include "engine/render/boards/steps_data.h"

#include "engine/analysis/requests/card_texts.h"

#include <algorithm>

namespace lightcone::render {

namespace {

/// The saga definitions from the run's parameters, with node names resolved to IDs.
struct SagaPlans
{
    std::vector<SagaInstance> chains{};
    std::map<std::pair<NodeId, std::string>, std::string> values{}; ///< the initial values
};

SagaPlans stepPlansOf(const BoardContext& context)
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
    SagaPlans plans;
    for (const auto& chain : parsed.chains) {
        auto& steps = plans.chains.emplace_back(SagaInstance{chain.type}).steps;
        for (const auto& step : chain.steps) {
            steps.push_back({step.name, nodeNamed(step.member), step.isUndoable, step.isPivot});
        }
    }
    for (const auto& each : parsed.values) {
        plans.values[{nodeNamed(each.member), each.key}] = each.value;
    }
    return plans;
}

class SagaReader
{
public:
    SagaReader(const BoardContext& context, SagaPlans plans)
        : m_context(context)
        , m_plans(std::move(plans))
        , m_past(pastEventsOf(
              context,
              {"begin", "ask", "askUndo", "lockedOut", "fails", "undoFails", "record", "end"}))
    {
    }

    SagaBoardData read(std::size_t maximum)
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
        SagaBoardData facts;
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
                                 [](const SagaInstance& chain) { return chain.number - 1; });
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
    using StepState = StepExecution::State;

    /// Returns the saga instance that a value refers to, and creates the instance on first use.
    /// Returns nullptr if the instance is new and the value names no known saga type.
    SagaInstance* chainOf(const CardValue& value)
    {
        const auto number = value["number"].number();
        if (const auto known = m_chains.find(number); known != m_chains.end()) {
            return &known->second;
        }
        const auto plan =
            std::ranges::find(m_plans.chains, value["type"].text(), &SagaInstance::type);
        if (number == 0 || plan == m_plans.chains.end()) {
            return nullptr;
        }
        auto& chain = m_chains[number] = *plan;
        chain.number = number;
        m_lifetimes[number];
        return &chain;
    }

    /// Returns the step that a value refers to by name or by index, or nullptr.
    static SagaStep* stepOf(SagaInstance& chain, const CardValue& value)
    {
        const auto given = value["step"];
        if (const auto index = numberIn(given.get())) {
            return *index < chain.steps.size() ? &chain.steps[*index] : nullptr;
        }
        const auto found = std::ranges::find(chain.steps, given.text(), &SagaStep::name);
        return found != chain.steps.end() ? &*found : nullptr;
    }

    static SagaInstance::Outcome endOf(const CardValue& value)
    {
        return value.satisfies("isCompleted")  ? SagaInstance::Outcome::Completed
            : value.satisfies("isCompensated") ? SagaInstance::Outcome::Compensated
                                               : SagaInstance::Outcome::Open;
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
        auto& action =
            meaning == "askUndo" || meaning == "undoFails" ? step->compensation : step->action;
        if (meaning == "record") {
            auto& written = takeEntry(*step, value);
            written.event = event.id;
            written.writeStatus = event.writeStatus;
            return;
        }
        // Prefer the event's attempt number to our count, because earlier attempts may be older
        // than the events that were read.
        const auto attempt = value["attempt"].number();
        if (meaning == "ask" || meaning == "askUndo") {
            action.requestCount = std::max(action.requestCount + 1, attempt);
            action.state = action.state == StepState::Ahead ? StepState::Asked : action.state;
        } else {
            action.failures = std::max(action.failures + 1, attempt);
            action.lockedOut = meaning == "lockedOut";
            action.reason = value["reason"].text();
        }
        action.event = action.state == StepState::Asked ? event.id : action.event;
    }

    /// Returns true if the event is a write that was lost in a crash, and the node has since
    /// restarted.
    [[nodiscard]] bool isGone(const PastEvent& event) const
    {
        const auto* node = m_context.state.node(event.node);
        return event.writeStatus == WriteStatus::Lost && node != nullptr
            && node->life != trace::Life::Crashed;
    }

    /// Updates a step from its service's record. Returns the step's action or its compensation,
    /// whichever ran last.
    static StepExecution& takeEntry(SagaStep& step, const CardValue& entry)
    {
        for (const auto& touch : entry["touches"].elements()) {
            if (touch.satisfies("isKept") && step.read.empty()) {
                step.read = touch["value"].text();
                step.dirty = touch.satisfies("isDirty");
            }
        }
        if (entry.satisfies("isRefused")) {
            step.action.state = StepState::Refused;
            step.action.reason = entry["reason"].text();
            return step.action;
        }
        if (entry.satisfies("isWithdrawn")) {
            step.action.state = step.compensation.state = StepState::Withdrawn;
            return step.compensation;
        }
        step.action.state =
            step.action.state == StepState::Refused ? StepState::Refused : StepState::Done;
        if (entry.satisfies("isDone")) {
            return step.action;
        }
        step.compensation.state = entry.satisfies("isParked") ? StepState::Parked : StepState::Done;
        if (step.compensation.state == StepState::Parked) {
            step.compensation.failures = entry["tries"].number();
            step.compensation.reason = entry["reason"].text();
        }
        return step.compensation;
    }

    void noteRun(const CardValue& run)
    {
        if (auto* chain = chainOf(run)) {
            chain->end = endOf(run);
            m_lifetimes[chain->number].open = chain->end == SagaInstance::Outcome::Open;
        }
    }

    /// Finds sagas in the services' records. This is needed if the run's source does not report the
    /// state of the node that starts the sagas.
    void noteEntriesAlone()
    {
        for (const auto& node : m_context.state.nodes) {
            for (const auto& entry : CardValue(m_context, &node.state)["entries"].elements()) {
                chainOf(entry);
            }
        }
    }

    /// Adds a row for each saga type that is not shown yet, up to `maximum` rows. The row shows the
    /// type's newest instance, or its definition if no instance is known.
    void addOtherTypes(std::vector<SagaInstance>& chains, std::size_t maximum) const
    {
        for (const auto& plan : m_plans.chains) {
            if (chains.size() >= maximum
                || std::ranges::find(chains, plan.type, &SagaInstance::type) != chains.end()) {
                continue;
            }
            const auto newest = std::find_if(m_chains.rbegin(), m_chains.rend(), [&](auto& each) {
                return each.second.type == plan.type;
            });
            chains.push_back(newest != m_chains.rend() ? newest->second : plan);
        }
    }

    void readStates(SagaInstance& chain) const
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
                        auto& action = each.satisfies("isUndo") ? step->compensation : step->action;
                        action.state = StepState::Asked;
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
        std::ranges::for_each(chain.steps, settleWithdrawal);
    }

    /// A pivot has no compensation, so its service writes nothing for a request to withdraw a step
    /// that is over. The step's own outcome settles the request.
    static void settleWithdrawal(SagaStep& step)
    {
        auto& withdrawal = step.compensation;
        if (!step.pivot || withdrawal.state != StepState::Asked) {
            return;
        }
        withdrawal.state = step.action.state == StepState::Done ? StepState::TooLate
            : step.action.state == StepState::Refused           ? StepState::Ahead
                                                                : StepState::Asked;
    }

    /// Completes a step from the orchestrator's status `mark`, where the service's record says
    /// nothing. `tries` is the orchestrator's number of attempts at the current step.
    static void takeMark(SagaStep& step, const CardValue& mark, std::uint64_t tries)
    {
        auto& action = step.action;
        auto& undo = step.compensation;
        if (mark.satisfies("isAsked")) {
            action.requestCount = std::max(action.requestCount, tries);
            action.isReplyPending = action.state == StepState::Done;
            action.state = action.state == StepState::Ahead ? StepState::Asked : action.state;
        } else if (mark.satisfies("isParked")) {
            undo.state = undo.state == StepState::Done ? StepState::Done : StepState::Parked;
        } else if (mark.satisfies("isUndoing")) {
            undo.requestCount = std::max(undo.requestCount, tries);
            undo.state = undo.state == StepState::Ahead ? StepState::Asked : undo.state;
        } else if (mark.satisfies("isRefused") && action.state <= StepState::Asked) {
            action.state = StepState::Refused;
            undo.state = undo.state == StepState::Asked ? StepState::Ahead : undo.state;
        } else if (mark.satisfies("isDone") || mark.satisfies("isUndone")) {
            action.state = action.state <= StepState::Asked ? StepState::Done : action.state;
            undo.state =
                mark.satisfies("isUndone") && step.compensable ? StepState::Done : undo.state;
        }
    }

    /// Infers the next step from the states of the other steps. A saga without an orchestrator has
    /// no node that records which step is next.
    void conclude(SagaInstance& chain) const
    {
        for (auto& step : chain.steps) {
            const auto* node = m_context.state.node(step.node);
            if (step.action.state <= StepState::Asked
                && chain.end == SagaInstance::Outcome::Completed) {
                step.action.state = StepState::Done;
            } else if (step.action.state == StepState::Ahead
                       && (node == nullptr || !node->state.exists())) {
                step.action.state = StepState::Unknown;
            }
        }
        const auto next = std::ranges::find_if(
            chain.steps, [](const SagaStep& step) { return step.action.state != StepState::Done; });
        if (chain.end == SagaInstance::Outcome::None && next != chain.steps.end()
            && next->action.state <= StepState::Asked
            && std::ranges::all_of(m_context.state.nodes, [](const auto& node) {
                   return isClient(node.id) || node.state.exists();
               })) {
            chain.end = SagaInstance::Outcome::Forgotten;
            next->action.state = StepState::Ahead;
        }
        if (chain.end != SagaInstance::Outcome::Open || next == chain.steps.end()) {
            return;
        }
        if (next->action.state == StepState::Ahead) {
            next->action.state = StepState::Asked;
        }
        const bool turned =
            next->action.state == StepState::Refused || next->action.state == StepState::Withdrawn;
        const auto last = std::find_if(
            std::make_reverse_iterator(next), chain.steps.rend(), [](const SagaStep& step) {
                return step.compensable && step.compensation.state != StepState::Done;
            });
        if (turned && last != chain.steps.rend() && last->compensation.state == StepState::Ahead) {
            last->compensation.state = StepState::Asked;
        }
    }

    [[nodiscard]] std::vector<ServiceValue> numbersOf(const trace::NodeState& node,
                                                      std::uint64_t since) const
    {
        const auto changed = changesOf(node.id, since);
        const auto pending = CardValue(m_context, &node.state)["pending"].elements();
        const CardValue store(m_context, m_context.field(node, "store", describe::Facet::Store));
        std::vector<ServiceValue> numbers;
        for (const auto& [key, value] : store.pairs()) {
            ServiceValue number{key.text()};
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
        std::stable_partition(numbers.begin(), numbers.end(), [](const ServiceValue& number) {
            return number.values.size() > 1 || number.pending;
        });
        return numbers;
    }

    /// Returns, for each key that the node changed, the value at event `since` and all later
    /// values.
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
                    values.push_back(!m_past.isCompleteFor(node)         ? "?"
                                         : first != m_plans.values.end() ? first->second
                                                                         : "");
                }
                values.push_back(change["value"].text());
            }
        }
        return changed;
    }

    const BoardContext& m_context;
    SagaPlans m_plans;
    PastEvents m_past;
    std::map<std::uint64_t, SagaInstance> m_chains{};
    std::map<std::uint64_t, ActivitySpan> m_lifetimes{};
};

} // namespace

SagaBoardData sagaBoardDataOf(const BoardContext& context, std::size_t maximum)
{
    auto plans = stepPlansOf(context);
    return plans.chains.empty() ? SagaBoardData{}
                                : SagaReader(context, std::move(plans)).read(maximum);
}

} // namespace lightcone::render
