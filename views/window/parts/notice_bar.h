#pragma once

#include "views/common/theme/theme.h"

#include <QFrame>
#include <QLabel>
#include <QPushButton>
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

    /// Shows a sentence about work in progress, with a Cancel button, until hideProgress() or the
    /// next message.
    void showProgress(const QString& sentence);
    void hideProgress();

    /// Hides the bar if it still shows this sentence.
    void hideMessage(const QString& sentence);

signals:
    void cancelRequested();

private:
    void showMessage(const QString& sentence, const QString& kind);
    void showText(const QString& sentence, const QString& kind, bool isProgress);

    QLabel* m_text;
    QPushButton* m_cancel;
    QToolButton* m_close;
    QTimer m_hideTimer;
};

} // namespace lightcone::window
