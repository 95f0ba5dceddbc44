#include "engine/analysis/history/jepsen/action_names.h"
#include "engine/analysis/history/jepsen/jepsen.h"

#include <algorithm>
#include <string>
#include <vector>

namespace lightcone::analysis::history {

namespace {

/// Writes operations as EDN maps, one per line.
class JepsenWriter
{
public:
    JepsenWriter(std::ostream& out, const History& history)
        : m_out(out)
        , m_history(history)
    {
    }

    void invoke(const Operation& operation)
    {
        begin(operation, "invoke", operation.at);
        const bool reads = operation.action == Action::Read;
        m_out << value(operation, reads ? Datum() : operation.value) << "}\n";
    }

    void end(const Operation& operation)
    {
        const auto* type = operation.ending == OperationStatus::Unknown       ? "info"
            : operation.ending == OperationStatus::Failed || operation.missed ? "fail"
                                                                              : "ok";
        begin(operation, type, operation.until);
        m_out << value(operation, operation.value);
        if (operation.missed) {
            m_out << ", :error " << (operation.found ? ":mismatch, :found " : ":not-found")
                  << (operation.found ? operation.found->view() : "");
        } else if (!operation.error.empty()) {
            m_out << ", :error " << operation.error.view();
        }
        m_out << "}\n";
    }

private:
    void begin(const Operation& operation, const char* type, Instant at)
    {
        m_out << "{:process " << m_history.nameOf(operation.process) << ", :type :" << type
              << ", :f :" << functionOf(operation) << ", :time " << at.time_since_epoch().count()
              << ", :index " << m_index++;
        if (hasOwnKey(operation)) {
            m_out << ", :key " << operation.key.view();
        }
        m_out << ", :value ";
    }

    /// Returns the operation's standard :f name, which other checkers understand.
    [[nodiscard]] static std::string functionOf(const Operation& operation)
    {
        const auto known = std::ranges::find(actionNames, operation.action, &ActionName::action);
        return known == actionNames.end() ? operation.name.str() : std::string(known->name);
    }

    /// Returns whether the key is written as a separate :key field. Transactions need that, because
    /// [key [[:r x nil]]] could also be read as a transaction with two steps.
    [[nodiscard]] bool hasOwnKey(const Operation& operation) const
    {
        return m_history.keyed() && operation.action == Action::Transaction
            && !operation.key.empty();
    }

    [[nodiscard]] std::string value(const Operation& operation, const Datum& datum) const
    {
        auto text = datum ? datum->str() : "nil";
        if (operation.action == Action::Cas) {
            text =
                "[" + (operation.expected ? operation.expected->str() : "nil") + " " + text + "]";
        }
        const bool paired = m_history.keyed() && !operation.key.empty() && !hasOwnKey(operation);
        return paired ? "[" + operation.key.str() + " " + text + "]" : text;
    }

    std::ostream& m_out;
    const History& m_history;
    std::uint64_t m_index = 0;
};

} // namespace

void writeJepsen(std::ostream& out, const History& history)
{
    struct HistoryLine
    {
        std::uint64_t position;
        const Operation* operation;
        const NemesisEvent* mark;
        bool begins;
    };
    std::vector<HistoryLine> happenings;
    happenings.reserve(history.operations().size() * 2 + history.nemesisEvents().size());
    for (const auto& operation : history.operations()) {
        happenings.push_back({operation.invoked, &operation, nullptr, true});
        if (operation.closed != Operation::never) {
            happenings.push_back({operation.closed, &operation, nullptr, false});
        }
    }
    for (const auto& mark : history.nemesisEvents()) {
        happenings.push_back({mark.position, nullptr, &mark, false});
    }
    std::ranges::sort(happenings, {}, &HistoryLine::position);
    JepsenWriter writer(out, history);
    for (const auto& happening : happenings) {
        if (happening.mark != nullptr) {
            out << happening.mark->text << '\n';
        } else if (happening.begins) {
            writer.invoke(*happening.operation);
        } else {
            writer.end(*happening.operation);
        }
    }
}

} // namespace lightcone::analysis::history
