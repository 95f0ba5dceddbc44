#include "engine/describe/described.h"
#include "engine/scenario/binding.h"
#include "engine/session/node_connection.h"
#include "engine/sim/lines.h"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>
#include <utility>

/// Commands of the user for real nodes.
namespace lightcone::session {

void LiveSession::complain(const std::string& line, const std::string& why)
{
    m_problem = "Cannot " + line + ": " + why;
    m_busy = true;
}

LiveSession::NodeConnection* LiveSession::connectionTo(NodeId id)
{
    const auto found =
        std::ranges::find_if(m_connections, [&](const auto& each) { return each->id() == id; });
    return found == m_connections.end() ? nullptr : found->get();
}

const LiveNode* LiveSession::nodeOf(NodeId id, const Snapshot& snapshot) const
{
    const auto found = std::ranges::find(snapshot.nodes, id, &LiveNode::id);
    return found == snapshot.nodes.end() ? nullptr : &*found;
}

Result<NodeCommand> LiveSession::commandOf(const scenario::PlannedLine& planned,
                                           const mirror::World& world) const
{
    LiveQueryView asked;
    asked.update(world);
    const auto action = actionOf(std::get<scenario::Act>(planned.line.doing),
                                 scenario::BindingContext{m_plan.get(), &asked.cluster});
    if (!action) {
        return action.error();
    }
    return nodeCommandOf(*action, *m_plan);
}

std::optional<std::string> LiveSession::whyNot(const NodeCommand& command, const Snapshot& snapshot,
                                               const mirror::World& world) const
{
    if (command.kind == NodeCommand::Kind::Restart) {
        const auto name = m_plan->about.nameOf(command.targets.front());
        if (world.life(command.targets.front()) == trace::Life::Up) {
            return name + " is up";
        }
        return m_cluster.keeper
            ? std::nullopt
            : std::optional(name + " was not started by this program: start it where it runs");
    }
    if (command.kind == NodeCommand::Kind::Crash && m_cluster.keeper) {
        const auto life = world.life(command.targets.front());
        const bool up = life == trace::Life::Up || life == trace::Life::Paused;
        return up ? std::nullopt : std::optional(std::string("its process is not running"));
    }
    std::optional<std::string> why;
    for (const auto target : command.targets) {
        const auto* node = nodeOf(target, snapshot);
        std::string wrong;
        if (node == nullptr) {
            wrong = "it is not a member";
        } else if (node->state != LiveNode::State::Connected) {
            wrong = node->name + " is not connected";
        } else {
            const auto& denied = command.kind == NodeCommand::Kind::Request ? node->whyNoRequests
                                                                            : node->whyNoFaults;
            wrong = denied.empty() ? denied : node->name + ": " + denied;
        }
        if (wrong.empty()) {
            return std::nullopt; // unreachable nodes get the command later: see perform
        }
        why = why ? why : std::optional(wrong);
    }
    return why;
}

std::optional<std::string> LiveSession::whyNot(std::string_view line) const
{
    if (const auto simulation = simulated()) {
        return simulation->whyNot(line);
    }
    const auto planned = readAct(*m_plan, line);
    if (!planned) {
        return planned.error().message;
    }
    std::shared_ptr<const Published> published;
    {
        const std::lock_guard lock(m_mutex);
        published = m_published;
    }
    const auto command = commandOf(*planned, *published->moment);
    return command ? whyNot(*command, published->snapshot, *published->moment)
                   : std::optional(command.error().message);
}

void LiveSession::perform(const scenario::PlannedLine& planned)
{
    m_problem.clear();
    const auto& world = m_record.course().world();
    auto command = commandOf(planned, world);
    if (!command) {
        complain(planned.text, command.error().message);
        return;
    }
    if (const auto why = whyNot(*command, describe(), world)) {
        complain(planned.text, *why);
        return;
    }
    // Roles and queries are resolved now: nodes receive names.
    LiveQueryView asked;
    asked.update(world);
    const auto action = actionOf(std::get<scenario::Act>(planned.line.doing),
                                 scenario::BindingContext{m_plan.get(), &asked.cluster});
    const auto line = action
        ? sim::toLine(*action, m_plan->about.names(), m_plan->protocol->card().timers)
        : planned.text;
    if (m_going.mode == Mode::Stopped) {
        m_going = {}; // show the result of the user's act
        m_status.reset();
    }
    switch (command->kind) {
    case NodeCommand::Kind::Request:
        performRequest(*command, planned.text);
        break;
    case NodeCommand::Kind::Crash:
        performCrash(*command, line);
        break;
    case NodeCommand::Kind::Restart:
        performRestart(*command, line);
        break;
    case NodeCommand::Kind::Fault:
        injectFault(std::move(*command), line);
        break;
    }
}

void LiveSession::performCrash(const NodeCommand& command, const std::string& line)
{
    const auto node = command.targets.front();
    m_merge.add(mirror::UserActed{line, {}, node});
    if (m_cluster.keeper) {
        m_cluster.keeper->kill(m_plan->about.nameOf(node));
    } else {
        injectFault(command, line);
    }
}

void LiveSession::performRestart(const NodeCommand& command, const std::string& line)
{
    const auto node = command.targets.front();
    m_merge.add(mirror::UserActed{line, {}, node});
    m_cluster.keeper->start(m_plan->about.nameOf(node));
    if (auto* connection = connectionTo(node);
        connection != nullptr && connection->explorer() != nullptr) {
        connection->explorer()->connectNow();
    }
}

/// Finds a rule of this explorer by its name, or by its number from 1.
std::vector<LiveSession::AddedRule>::iterator LiveSession::ruleOf(const std::string& nameOrNumber)
{
    std::size_t number = 0;
    const auto* end = nameOrNumber.data() + nameOrNumber.size();
    if (std::from_chars(nameOrNumber.data(), end, number) == std::from_chars_result{end, {}}) {
        return number >= 1 && number <= m_rules.size()
            ? m_rules.begin() + static_cast<std::ptrdiff_t>(number - 1)
            : m_rules.end();
    }
    return std::ranges::find(m_rules, nameOrNumber, &AddedRule::name);
}

void LiveSession::injectFault(NodeCommand command, const std::string& line)
{
    if (auto* add = std::get_if<faults::AddRule>(&command.fault)) {
        const auto id = fmt::format("explorer {} rule {}", m_client.self().value, m_ids + 1);
        m_rules.push_back({std::exchange(add->name, id), id});
    } else if (auto* remove = std::get_if<faults::RemoveRule>(&command.fault)) {
        const auto found = ruleOf(remove->rule);
        if (found == m_rules.end()) {
            complain(line, "this explorer has not added that rule");
            return;
        }
        remove->rule = found->id;
        m_rules.erase(found);
    } else if (std::holds_alternative<faults::ClearRules>(command.fault)) {
        m_rules.clear();
    }
    std::string unreached;
    for (const auto target : command.targets) {
        auto* connection = connectionTo(target);
        const bool said = connection != nullptr && connection->explorer() != nullptr
            && connection->explorer()->say(live::InjectFault{++m_ids, command.fault, line});
        if (said) {
            m_pending[m_ids] = {line, target, {}};
        } else if (!command.anyone) {
            unreached += (unreached.empty() ? "" : ", ") + m_plan->about.nameOf(target);
        }
    }
    if (!unreached.empty()) {
        complain(line, "not all nodes could be reached: " + unreached + " is not connected");
    }
}

void LiveSession::performRequest(const NodeCommand& command, const std::string& line)
{
    node::Client::Effects effects;
    const auto request =
        m_client.submit(Instant(now()), command.request, command.only, {}, effects);
    m_merge.add(mirror::UserActed{line, request, {}});
    clientEffects(effects);
}

void LiveSession::clientEffects(node::Client::Effects& effects)
{
    for (const auto& effect : effects) {
        if (const auto* transmit = std::get_if<node::Client::Transmit>(&effect)) {
            auto* connection = connectionTo(transmit->to);
            Bytes body;
            transmit->body->encode(body);
            if (connection != nullptr && connection->explorer() != nullptr
                && connection->explorer()->say(
                    live::Submit{++m_ids, transmit->request, std::move(body)})) {
                m_pending[m_ids] = {{}, transmit->to, transmit->request};
            }
        } else if (const auto* finish = std::get_if<node::Client::Finish>(&effect)) {
            if (finish->answer == node::Answer::Unknown) {
                m_merge.add(mirror::RequestTimedOut{finish->request});
            }
            std::erase_if(m_pending,
                          [&](const auto& each) { return each.second.request == finish->request; });
        }
    }
    effects.clear();
}

void LiveSession::tickClient()
{
    const Instant time(now());
    node::Client::Effects effects;
    if (const auto due = m_client.due(); due && *due <= time) {
        m_client.onDue(time, effects);
        clientEffects(effects);
    }
}

/// Handles an answer to one of our commands; false if the message is something else.
bool LiveSession::answers(NodeId from, const live::NodeMessage& word)
{
    const auto take = [&](std::uint64_t id) -> std::optional<Pending> {
        auto pending = m_pending.extract(id);
        return pending && pending.mapped().node == from ? std::optional(pending.mapped())
                                                        : std::nullopt;
    };
    if (const auto* denied = std::get_if<live::CommandRejected>(&word)) {
        if (const auto pending = take(denied->id)) {
            complain(pending->line.empty() ? "ask" : pending->line,
                     m_plan->about.nameOf(from) + ": " + denied->why);
        }
        return true;
    }
    if (const auto* obeyed = std::get_if<live::CommandAccepted>(&word)) {
        (void)take(obeyed->id);
        return true;
    }
    const auto* replied = std::get_if<live::RequestReply>(&word);
    if (replied == nullptr) {
        return false;
    }
    const auto pending = take(replied->id);
    if (!pending) {
        return true;
    }
    Result<node::PayloadPtr> body = fail("");
    if (replied->answer == node::Answer::Done) {
        body = m_plan->protocol->payload(node::PayloadRole::Reply, BytesView(replied->body));
    } else if (replied->answer == node::Answer::Redirected) {
        const auto redirect = describe::fromBytes<node::Redirect>(replied->body);
        body = redirect ? Result<node::PayloadPtr>(node::makePayload(*redirect)) : redirect.error();
    } else {
        const auto refusal = describe::fromBytes<node::Refusal>(replied->body);
        body = refusal ? Result<node::PayloadPtr>(node::makePayload(*refusal)) : refusal.error();
    }
    if (body) {
        node::Client::Effects effects;
        m_client.onReply(Instant(now()), from, pending->request, replied->answer, *body, effects);
        clientEffects(effects);
    }
    return true;
}

} // namespace lightcone::session
