#include "engine/real/cluster/source/load_history.h"

#include "engine/analysis/history/jepsen/edn.h"
#include "engine/analysis/history/trace_history.h"
#include "engine/describe/described.h"
#include "engine/kv/operation.h"

#include <fmt/format.h>
#include <utility>

namespace lightcone::real::cluster {

namespace {

using analysis::history::OperationStatus;

} // namespace

void LoadHistory::recordInvocation(const LoadOperation& load)
{
    auto operation = analysis::history::operationOf(load.body->describe());
    if (!operation) {
        return;
    }
    if (m_idle.empty()) {
        m_idle.push_back(m_processes++);
    }
    const auto process = m_idle.back();
    m_idle.pop_back();
    operation->process = process;
    operation->at = load.begun;
    m_open[{load.client, load.number}] = {m_history.invoke(std::move(*operation)), process};
}

void LoadHistory::recordCompletion(const LoadOperation& load)
{
    const auto open = m_open.find({load.client, load.number});
    if (open == m_open.end()) {
        return;
    }
    const auto [place, process] = open->second;
    m_open.erase(open);
    const auto& answered = load.answered;
    if (answered.answer == node::Answer::Done && answered.body) {
        analysis::history::completeFromReply(m_history, place, load.ended,
                                             answered.body->describe());
    } else {
        // A refused request had no effect, unless an earlier attempt reached another node.
        const bool failed = answered.answer != node::Answer::Unknown && answered.tries <= 1;
        const auto* refusal = node::payloadIf<node::Refusal>(answered.body.get());
        const bool expired = refusal != nullptr && refusal->reason == node::lostSession;
        const bool silent = answered.answer == node::Answer::Unknown && refusal == nullptr;
        m_history.operation(place).error = expired ? ":expired" : silent ? ":timeout" : ":refused";
        m_history.end(place, failed ? OperationStatus::Failed : OperationStatus::Unknown,
                      load.ended);
    }
    if (m_history.operations()[place].ending != OperationStatus::Unknown) {
        m_idle.push_back(process);
    }
}

void LoadHistory::recordInitialValue(const std::string& key, const describe::Value& reply,
                                     Instant at)
{
    const auto* value = reply.find("value");
    if (value == nullptr || value->held().kind() != describe::ShapeKind::Text) {
        return;
    }
    if (auto write = analysis::history::operationOf(
            describe::toValue(kv::Put{key, value->held().asText()}))) {
        write->at = at;
        m_history.end(m_history.invoke(std::move(*write)), OperationStatus::Ok, at);
    }
}

void LoadHistory::recordFault(Instant at, const std::string& text)
{
    m_history.addNemesisEvent(
        at,
        fmt::format("{{:process :nemesis, :type :info, :f :act, :time {}, :value {}}}",
                    at.time_since_epoch().count(), analysis::history::edn::quoted(text)));
}

} // namespace lightcone::real::cluster
