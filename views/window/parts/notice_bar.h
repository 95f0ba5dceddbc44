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
class NoticeBar final : public QFrame
{
    Q_OBJECT

public:
    explicit NoticeBar(const common::theme::Theme& theme, QWidget* parent = nullptr);
    void showWarning(const QString& sentence);
    void showInfo(const QString& sentence);

    /// Hides the bar if it still shows this sentence.
    void hideMessage(const QString& sentence);

private:
    void showMessage(const QString& sentence, const QString& kind);

    QLabel* m_text;
    QTimer m_hideTimer;
};

} // namespace lightcone::window
