#pragma once

#include "engine/analysis/query/query.h"
#include "views/common/run/run_view.h"

#include <QCompleter>
#include <QLineEdit>
#include <QStringListModel>

namespace lightcone::common::run {

/// Completes the word at the text cursor of a query field with names from the open run. The field
/// owns the completer.
class QueryCompleter final : public QCompleter
{
public:
    QueryCompleter(QLineEdit& field, const RunView& run, analysis::query::Scope scope);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    [[nodiscard]] QString wordBeforeCursor() const;
    void showCompletions();
    void insertCompletion(const QString& word);

    QLineEdit& m_field;
    QStringListModel m_completions;
};

} // namespace lightcone::common::run
