#pragma once

#include "views/common/run/causes/value_history_model.h"
#include "views/common/theme/theme.h"

#include <QLabel>

namespace lightcone::panels::causes {

/// Lists the changes of the value that the user has asked about, with the selected change's chain
/// of triggers. Hidden while no value is asked about.
class ValueHistoryLabel final : public QLabel
{
    Q_OBJECT

public:
    ValueHistoryLabel(const common::theme::Theme& theme, common::run::RunView& run,
                      QWidget* parent);

signals:
    void ruleRequested(const QString& name);

private:
    using Change = common::run::ValueHistoryModel::Change;

    void refresh();
    void followLink(const QString& link);
    [[nodiscard]] QString summaryOf(const render::ValueChange& change) const;
    [[nodiscard]] QString sampleText(const render::ValueSample& sample) const;
    [[nodiscard]] QString chainOf(const Change& change) const;
    [[nodiscard]] QString triggerOf(EventId event) const;
    [[nodiscard]] QString statusLine() const;
    [[nodiscard]] QString timeOf(EventId event) const;

    const common::theme::Theme& m_theme;
    common::run::RunView& m_run;
};

} // namespace lightcone::panels::causes
