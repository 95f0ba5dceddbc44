#pragma once

#include "views/common/theme/theme.h"

#include <QFrame>
#include <QLabel>
#include <QTimer>
#include <QToolButton>
#include <QVBoxLayout>
#include <QWidget>

namespace lightcone::window {

/// A message of one sentence. It disappears after a while or on a click.
class Notice final : public QFrame
{
    Q_OBJECT

public:
    explicit Notice(const common::theme::Theme& theme, QWidget* parent = nullptr);
    void warn(const QString& sentence);
    void tell(const QString& sentence);

    /// Hides that sentence, if it is still the one that is shown.
    void withdraw(const QString& sentence);

private:
    void show(const QString& sentence, const QString& kind);

    QLabel* m_text;
    QTimer m_away;
};

} // namespace lightcone::window
