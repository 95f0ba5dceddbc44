#include "views/common/run/field_error.h"

#include "engine/core/time.h"
#include "views/common/run/error_text.h"

#include <QBoxLayout>
#include <QFormLayout>
#include <QInputDialog>
#include <QLabel>
#include <QLineEdit>
#include <QPointer>
#include <QStyle>

namespace lightcone::common::run {

namespace {

constexpr auto errorLabelProperty = "errorLabel";

QLayout* layoutContaining(const QWidget& widget)
{
    for (auto* layout : widget.parentWidget()->findChildren<QLayout*>()) {
        if (layout->indexOf(&widget) >= 0) {
            return layout;
        }
    }
    return nullptr;
}

QLabel* addErrorLabel(QWidget& field)
{
    auto* label = new QLabel(field.parentWidget());
    label->setObjectName(QStringLiteral("fieldError"));
    label->setProperty("kind", "bad");
    label->setTextFormat(Qt::PlainText);
    label->setWordWrap(true);
    label->setMinimumWidth(1); // a very long word must not widen the form
    QObject::connect(&field, &QObject::destroyed, label, &QObject::deleteLater);
    auto* layout = layoutContaining(field);
    if (auto* form = qobject_cast<QFormLayout*>(layout)) {
        int row = 0;
        QFormLayout::ItemRole role{};
        form->getWidgetPosition(&field, &row, &role);
        form->insertRow(row + 1, QString(), label);
    } else if (auto* column = qobject_cast<QBoxLayout*>(layout)) {
        column->insertWidget(column->indexOf(&field) + 1, label);
    }
    label->show();
    return label;
}

void removeErrorLabel(QLabel* label)
{
    if (auto* form = qobject_cast<QFormLayout*>(layoutContaining(*label))) {
        form->removeRow(label);
    } else {
        delete label;
    }
}

class ValidatingInputDialog final : public QInputDialog
{
public:
    ValidatingInputDialog(QWidget* parent, TextCheck check)
        : QInputDialog(parent)
        , m_check(std::move(check))
    {
    }

    void done(int result) override
    {
        const auto text = textValue().trimmed().toStdString();
        const auto error = result == Accepted && !text.empty() ? m_check(text) : std::nullopt;
        if (!error) {
            QInputDialog::done(result);
        } else if (auto* field = findChild<QLineEdit*>()) {
            setFieldError(*field, errorMessage(*error));
            field->setFocus();
        }
    }

private:
    TextCheck m_check;
};

} // namespace

void setFieldError(QWidget& field, const QString& message)
{
    auto* label = field.property(errorLabelProperty).value<QLabel*>();
    if (message.isEmpty() && label == nullptr) {
        return;
    }
    if (message.isEmpty()) {
        removeErrorLabel(label);
        field.setProperty(errorLabelProperty, {});
    } else {
        label = label != nullptr ? label : addErrorLabel(field);
        label->setText(message);
        field.setProperty(errorLabelProperty, QVariant::fromValue(label));
    }
    field.setAccessibleDescription(message);
    field.setProperty("wrong", !message.isEmpty());
    field.style()->unpolish(&field);
    field.style()->polish(&field);
}

QString askValidText(QWidget* parent, const QString& title, const QString& label,
                     const QString& proposal, const TextCheck& check)
{
    // The parent, and the dialog with it, may be deleted while the dialog is open.
    const QPointer<QInputDialog> dialog = new ValidatingInputDialog(parent, check);
    dialog->setWindowTitle(title);
    dialog->setLabelText(label);
    dialog->setTextValue(proposal);
    const bool accepted = dialog->exec() == QDialog::Accepted;
    auto text = accepted && dialog ? dialog->textValue().trimmed() : QString();
    delete dialog.data();
    return text;
}

QString askDuration(QWidget* parent, const QString& title, const QString& label,
                    const QString& proposal)
{
    return askValidText(parent, title, label, proposal,
                        [](const std::string& text) { return errorOf(parseDuration(text)); });
}

} // namespace lightcone::common::run
