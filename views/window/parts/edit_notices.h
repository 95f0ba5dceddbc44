#pragma once

#include "views/common/run/run_view.h"
#include "views/window/parts/notice_bar.h"

#include <QObject>
#include <QShortcut>
#include <QTimer>

#include <memory>

namespace lightcone::window {

/// Shows the progress of a slow edit and lets the user cancel it. After any edit, lists the later
/// lines that no longer apply.
class EditNotices final : public QObject
{
    Q_OBJECT

public:
    EditNotices(common::run::RunView& run, NoticeBar& notice, QWidget& window);

private:
    void followPastFaults();
    void showProgress();
    void reportEdit();

    common::run::RunView& m_run;
    NoticeBar& m_notice;
    QShortcut* m_escape;
    QTimer m_slowTimer; ///< expires when an edit has taken long enough to show its progress
    bool m_isBusy = false;
    std::shared_ptr<const session::EditReport> m_reported;
    QString m_report; ///< the last report's text, which is withdrawn when the run changes again
};

} // namespace lightcone::window
