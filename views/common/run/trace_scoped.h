#pragma once

#include "views/common/run/run_view.h"

#include <memory>
#include <utility>

namespace lightcone::common::run {

/// What a view has derived from the trace that is shown: event numbers, states, pictures, a
/// worker's results. It belongs to that trace. While another one is shown, it reads as `Value{}`.
///
/// Views hear of a new trace one by one, and Qt may paint any of them in between. So a view must
/// not rely on a signal to forget such values.
template <class Value>
class TraceScoped
{
public:
    explicit TraceScoped(const RunView& run)
        : m_run(run)
    {
    }

    [[nodiscard]] const Value& operator*() const
    {
        static const Value empty{};
        return isCurrent() ? m_value : empty;
    }

    /// Drops the value of another trace first.
    [[nodiscard]] Value& operator*()
    {
        if (!isCurrent()) {
            m_trace = m_run.trace();
            m_value = Value{};
        }
        return m_value;
    }

    const Value* operator->() const { return &**this; }
    Value* operator->() { return &**this; }

    /// Takes a result that took time to find, unless its trace is no longer shown. Returns whether
    /// it was taken.
    bool setIfCurrent(const trace::TracePtr& source, Value value)
    {
        if (source != m_run.trace()) {
            return false;
        }
        **this = std::move(value);
        return true;
    }

private:
    /// Compares owners, because a new trace can have the address of one that is gone.
    [[nodiscard]] bool isCurrent() const
    {
        return !m_trace.owner_before(m_run.trace()) && !m_run.trace().owner_before(m_trace);
    }

    const RunView& m_run;
    std::weak_ptr<const trace::Trace> m_trace;
    Value m_value{};
};

/// For a menu entry that names events of the trace that is shown now. The command does nothing if
/// another trace has arrived while the menu was open.
template <class Command>
auto guardedByTrace(const RunView& run, Command command)
{
    return [&run, trace = run.trace(), command = std::move(command)] {
        if (trace == run.trace()) {
            command();
        }
    };
}

} // namespace lightcone::common::run
